/* Finds room to sign in pasted HTML, for pasted-text.js. It is a narrow form of meetings/reading/room.py: only labels
   that ask for signatures get room. */
(() => {
  'use strict';

  const LEAST_ROOM = 3;
  const MOST_ROOM = 14;
  const LONGEST_LABELS = 40;
  const LINE_POINTS = 18;
  const POINTS = { pt: 1, px: 0.75, cm: 28.35, mm: 2.835, in: 72 };
  const FOR_MEMBERS = /^(?!.*(主持|记录人|书记)).*签[名字到]/;

  const wordsOf = (text) => text.replace(/\[(\/?粗|换行|并左|并上)\]|\s/g, '');

  /* Return the lines of room that `count` empty paragraphs give below a line. */
  const below = (line, count) => {
    const words = wordsOf(line);
    const isRoom = count >= LEAST_ROOM && /[:：]$/.test(words) && FOR_MEMBERS.test(words.split('。').pop());
    return new Array(isRoom ? Math.min(count, MOST_ROOM) : 0).fill('');
  };

  /* Return the line breaks that make a row with this text as high as it was. */
  const breaksFor = (row, text) => {
    const words = wordsOf(text);
    if (words.length > LONGEST_LABELS || !/签[名字到]/.test(words) || words.includes('。') || row.querySelector('img')) return [];
    const [, size, unit] = /(?:^|[;\s])height:\s*([\d.]+)(pt|px|cm|mm|in)/.exec(row.getAttribute('data-style')) || [0, 0, 'pt'];
    const paragraphs = Array.from(row.cells, (cell) => cell.querySelectorAll('p').length);
    const height = Math.min(Math.max(Math.round(size * POINTS[unit] / LINE_POINTS) || 0, ...paragraphs), MOST_ROOM + 1);
    const count = height - text.split('[换行]').length;
    return new Array(count >= LEAST_ROOM ? count : 0).fill('[换行]');
  };

  /* Return the texts of a row, with the room in its last cell that is not joined to another. */
  const inRow = (row, texts) => {
    const last = texts.map((text) => /^\[并[左上]\]$/.test(text)).lastIndexOf(false);
    const labels = texts.slice(0, last).join('').replace(/\[换行\]/g, '');
    return texts.map((text, index) => (index === last ? text + breaksFor(row, labels + text).join('') : text));
  };

  window.xiqiao.pastedRoom = { below, breaksFor, inRow };
})();

/* Hides a score sheet until its marks are read: a tap on a card that lacks its mark would replace mark and reason.
   The store or the server may never respond, so in the end the sheet opens with a warning. */
(() => {
  'use strict';

  const xiqiao = window.xiqiao;
  /* Milliseconds. */
  const NOTICEABLE = 300;
  const LONGEST_WAIT = 8000;

  /* Begin the wait, and return the function that ends it. Until then the form has `data-unread`, whose value the status
     line shows in place of 已保存. */
  xiqiao.awaitMarks = form => {
    const note = xiqiao.make('p', { class: 'reading-note', role: 'status' });
    const giveUp = () => {
      note.textContent = '以前的评分还没有读到，读到就显示。可以先评没有评过的项。';
      form.removeAttribute('aria-busy');
      form.setAttribute('data-unread', '缺以前的评分');
      xiqiao.queue.drawLines();
    };
    const timers = [
      window.setTimeout(() => { note.textContent = '正在读取评分…'; }, NOTICEABLE),
      window.setTimeout(giveUp, LONGEST_WAIT)
    ];
    form.querySelector('[data-queue-help]').appendChild(note);
    form.setAttribute('aria-busy', 'true');
    form.setAttribute('data-unread', '');

    return () => {
      timers.forEach(timer => window.clearTimeout(timer));
      note.remove();
      form.removeAttribute('aria-busy');
      form.removeAttribute('data-unread');
      xiqiao.queue.drawLines();
    };
  };
})();

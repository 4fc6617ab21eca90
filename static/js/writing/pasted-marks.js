/* Resolves symbols and struck-out words in pasted HTML, as meetings/reading/word_text.py does in a Word file.
   pasted-text.js calls it with the parsed clipboard, whose style attributes are named data-style. */
(() => {
  'use strict';

  const PLACEHOLDER = '〔符号〕';
  const STRUCK = '带删除线的文字';
  const UNKNOWN_SYMBOL = `认不出的符号（原处写作“${PLACEHOLDER}”）`;
  const PRIVATE_USE = 0xF000;
  const LETTER = /[!-\x9f\xa1-\xff\uf020-\uf0ff]/g;
  const SYMBOL_FONT = /^(symbol|marlett|mt extra)$|w(ing|eb)dings|dingbats|sorts|bookshelf/;
  /* For each font, runs of consecutive characters by the code of their first, as in meetings/word/symbols.py. */
  const RANGES = {
    'wingdings': {
      0x6C: '●○■□□□□', 0x75: '◆', 0x78: '☒', 0x81: '①②③④⑤⑥⑦⑧⑨⑩', 0x9F: '•▪○', 0xA4: '⊙◎', 0xA7: '▪□',
      0xAB: '★', 0xD8: '➢', 0xDF: '←→↑↓', 0xE7: '←→↑↓', 0xFB: '×√☒☑',
    },
    'wingdings 2': { 0x2A: '□', 0x4F: '×√☒☑☒☒', 0x6A: '①②③④⑤⑥⑦⑧⑨⑩', 0x98: '●○', 0xA2: '■□□□□', 0xEA: '★' },
    'webdings': { 0x61: '√', 0x63: '□', 0x67: '■', 0x72: '×' },
    'symbol': {
      0x21: '!∀#∃%&∋()', 0x2A: '*+,-./0123456789:;<=>?≅ΑΒΧΔΕΦΓΗΙϑΚΛΜΝΟΠΘΡΣΤΥςΩΞΨΖ[∴]⊥_‾',
      0x61: 'αβχδεφγηιϕκλμνοπθρστυϖωξψζ{|}~',
      0xA2: '′≤⁄∞', 0xAB: '↔←↑→↓°±″≥×∝∂•÷≠≡≈…', 0xD6: '√',
    },
  };
  /* Hidden text, comments and tracked deletions. */
  const NO_TEXT_STYLE = /display:\s*none|mso-element:\s*comment/i;
  const NO_TEXT = '.msoDel, del[cite], .msocomanchor';

  const symbolText = (font, letter) => {
    const code = letter.charCodeAt(0);
    if (code < PRIVATE_USE && !SYMBOL_FONT.test(font)) return letter;
    const ranges = Object.entries({ 0x20: ' ', ...RANGES[font] });
    return ranges.map(([first, characters]) => characters[code % 0x100 - first]).find(Boolean) || PLACEHOLDER;
  };

  /* Map selectors such as span.a1 to their declarations. Word writes its named styles as such rules. */
  const classRules = (html) => {
    const rules = new Map();
    const css = (html.match(/<style[\s\S]*?<\/style>/gi) || []).join('').replace(/<\/?style[^>]*>|<!--|-->|\/\*[\s\S]*?\*\//gi, '');
    for (const rule of css.split('}')) {
      const [selectors, declarations] = rule.split('{');
      for (const selector of selectors.split(',')) rules.set(selector.trim(), declarations);
    }
    return rules;
  };

  /* Return the declarations that apply to an element, the strongest first. */
  const styleOf = (element, rules) => {
    const named = Array.from(element.classList, (name) => rules.get(`${element.localName}.${name}`) || rules.get(`.${name}`));
    return [element.getAttribute('data-style'), ...named].join(';');
  };

  const formattingOf = (element, style, inherited) => {
    const family = /mso-symbol-font-family:([^;]+)/i.exec(style) || /(?:^|[;\s])font-family:([^;]+)/i.exec(style);
    const fonts = family ? family[1] : element.getAttribute('face') || inherited.font;
    const decoration = /text-decoration(?:-line)?:([^;]+)/i.exec(style);
    return {
      font: fonts.split(',')[0].replace(/["']/g, '').replace(/\s+/g, ' ').trim().toLowerCase(),
      isStruck: inherited.isStruck || element.matches('s, strike, del') || Boolean(decoration && /line-through/i.test(decoration[1])),
      isBullet: inherited.isBullet || /mso-list:\s*ignore/i.test(style),
    };
  };

  /* Word puts formulas and the instructions of fields into comments. 带圈字符 is such a field. */
  const fieldText = (comment, omissions) => {
    const instruction = comment.replace(/<[^<>]*>|&nbsp;|\s/g, '');
    if (/eq\\o(\\ac)?\([□☐],[√✓✔]\)/i.test(instruction)) return '☑';
    if (/eq\\o|FORMCHECKBOX/i.test(instruction)) return PLACEHOLDER;
    if (/<m:oMath/i.test(comment) || /eq\\[a-z]/i.test(instruction)) omissions.add('公式');
    return '';
  };

  /* Rewrite `body` in place. Return whether its text has changed, and the names of what was left out. */
  const resolve = (body, html) => {
    const rules = classRules(html);
    const omissions = new Set();
    const before = body.textContent;

    const write = (node, text, { isStruck, isBullet }) => {
      const isLeftOut = isStruck && text.trim();
      if (isLeftOut) omissions.add(STRUCK);
      else if (text.includes(PLACEHOLDER) && !isBullet) omissions.add(UNKNOWN_SYMBOL);
      node.replaceWith(isLeftOut ? '' : text);
    };

    const walk = (node, formatting) => {
      if (node.nodeType === Node.TEXT_NODE) {
        write(node, node.data.replace(LETTER, (letter) => symbolText(formatting.font, letter)), formatting);
      } else if (node.nodeType === Node.COMMENT_NODE) {
        write(node, fieldText(node.data, omissions), formatting);
      } else if (node.nodeType === Node.ELEMENT_NODE) {
        const style = styleOf(node, rules);
        const own = formattingOf(node, style, formatting);
        if (NO_TEXT_STYLE.test(style) || node.matches(NO_TEXT)) node.textContent = '';
        else if (node.matches('input[type=checkbox], input[type=radio]')) write(node, node.checked ? '☑' : '□', own);
        else Array.from(node.childNodes).forEach((child) => walk(child, own));
      }
    };

    walk(body, { font: '' });
    return { isChanged: body.textContent !== before, omissions: Array.from(omissions) };
  };

  /* Name the omissions above the field. The notice also keeps those of earlier pastes, as long as their text remains. */
  const namedOmissions = new WeakMap();
  const announce = (field, omissions) => {
    const isReplaced = field.selectionEnd - field.selectionStart === field.value.length;
    const names = new Set([...(!isReplaced && namedOmissions.get(field) || []), ...omissions]);
    namedOmissions.set(field, names);
    field.parentNode.querySelectorAll('.omissions').forEach((earlier) => earlier.remove());
    if (!names.size) return;
    const notice = document.createElement('p');
    notice.className = 'notice warn omissions';
    notice.setAttribute('role', 'alert');
    notice.textContent = `这些内容没有收进原文：${Array.from(names).join('；')}。请对照原来的文件，需要的自己补上。`;
    field.before(notice);
    requestAnimationFrame(() => notice.scrollIntoView({ block: 'nearest' }));
  };

  window.xiqiao.pastedMarks = { resolve, announce };
})();

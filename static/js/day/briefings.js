/* Puts the folds with a station's application and last problems into its sheet on 今天的评分. */
(() => {
  'use strict';

  const xiqiao = window.xiqiao;
  const all = xiqiao.scoreCard.all;
  /* Markup and cards with which the folds of each sheet were rendered, so that a refresh without news closes none. */
  const renderedFrom = new WeakMap();

  const removeFold = fold => {
    const rule = fold.querySelector('.rule > span');
    if (rule) fold.replaceWith(xiqiao.make('p', { class: 'rule' }, [rule]));
    else fold.remove();
  };

  /* Render the folds from the list of stations. A station that has left the list loses them. */
  xiqiao.drawBriefing = (day, sheet) => {
    const parts = day.querySelector(`[data-briefing-of="${sheet.dataset.sheetOf}"]`);
    const markup = parts ? parts.innerHTML + all(sheet, '[data-card]').map(card => card.id).join() : '';
    if (renderedFrom.get(sheet) === markup) return;
    renderedFrom.set(sheet, markup);
    all(sheet, '.briefing').forEach(removeFold);
    if (!parts) return;
    const copyOf = selector => {
      const part = parts.content.querySelector(selector);
      return part ? document.importNode(part, true) : '';
    };
    sheet.querySelector('[data-cards] > div').prepend(copyOf('[data-briefing]'));
    for (const card of all(sheet, '[data-card], .shared-mark')) {
      const rule = card.querySelector('.rule > span'); // Only the cards that the judge marks have it.
      const fold = copyOf(`[data-of="${card.id.split('m')[1]}"]`) || (rule && copyOf('[data-of=others]'));
      if (!fold) continue;
      fold.lastChild.append(copyOf('[data-files]'));
      if (rule) {
        rule.parentNode.replaceWith(fold);
        fold.firstChild.prepend(rule);
      } else card.lastElementChild.append(fold);
    }
  };
})();

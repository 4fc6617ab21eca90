/* Brings a sheet on 今天的评分 up to date in place. A card that stays never leaves the document, so it keeps its cursor,
   its unfinished word and its open folds. The sheet's scripts learn of the change from `xiqiao:sheet-updated`. */
(() => {
  'use strict';

  const xiqiao = window.xiqiao;
  const all = xiqiao.scoreCard.all;
  const ATTRIBUTES = ['data-title', 'data-weight', 'data-own-phrases'];
  /* The parts of a card that the office's words go into. The last two lines are labels for screen readers. */
  const WORDS = `legend, [id$="-rule"], [data-readers], .figures label,
    [data-typed] > label > span, .other-points > span,
    [data-why] > summary > span, [for$="-reason"], [data-photographs] > a > span`;
  /* Markup from which each sheet was last updated, so that a refresh without news costs an old phone nothing. */
  const updatedFrom = new WeakMap();

  const reword = (card, fresh) => {
    const freshParts = all(fresh, WORDS);
    ATTRIBUTES.forEach(name => card.setAttribute(name, fresh.getAttribute(name) || ''));
    all(card, WORDS).forEach((part, index) => part.replaceWith(freshParts[index]));
  };

  /* Carry over what is unfolded among the indicators that she does not score. */
  const keepFolds = (box, fresh) => {
    for (const line of all(fresh, '.shared-mark')) {
      const former = box.querySelector(`#${line.id}.shared-mark`);
      if (!former) continue;
      line.open = former.open;
      line.parentNode.closest('details').open = former.parentNode.closest('details').open;
      line.lastElementChild.append(...all(former, '.briefing'));
    }
  };

  const twinIn = (box, part) => part.matches('[data-card]') && box.querySelector(`#${part.id}[data-card]`);

  /* Put the fresh headings and new cards around the cards that stay. */
  const merge = (box, fresh) => {
    keepFolds(box, fresh);
    Array.from(box.children).filter(part => !part.matches('.briefing') && !twinIn(fresh, part)).forEach(xiqiao.remove);
    let following = null;
    for (const part of Array.from(fresh.children).reverse()) {
      const card = twinIn(box, part);
      if (card) reword(card, part);
      following = card || box.insertBefore(part, following);
    }
  };

  const markupOf = (day, link) => {
    const { rubric, briefs } = JSON.parse(link.dataset.told);
    const templates = all(day, `[data-rubric="${rubric}"], [data-apart="${link.dataset.station}"]`);
    return [link.dataset.place, briefs, ...templates.map(template => template.innerHTML)].join();
  };

  const updateCards = (day, link, sheet) => {
    const markup = markupOf(day, link);
    if (updatedFrom.get(sheet) === markup) return;
    updatedFrom.set(sheet, markup);
    merge(sheet.querySelector('[data-cards] > div'), xiqiao.dayCards(day, link));
    xiqiao.labelDaySheet(sheet, link);
    sheet.querySelector('form').dispatchEvent(new CustomEvent('xiqiao:sheet-updated'));
  };

  /* Update the sheet from the list of stations. If she is typing in a card that has to go, wait for a pause. */
  xiqiao.updateDaySheet = (day, sheet) => {
    const station = sheet.dataset.sheetOf;
    const update = () => xiqiao.shiftedCards.keepPlace(sheet, () => {
      const link = day.querySelector(`#station-${station}`);
      if (link && xiqiao.isDaySheetOf(sheet, link)) updateCards(day, link, sheet);
      xiqiao.drawBriefing(day, sheet);
    });
    const cardInUse = all(sheet, '[data-card]').find(card => card.contains(document.activeElement));
    if (cardInUse && !xiqiao.dayCard(day, { station, indicator: cardInUse.dataset.indicator })) xiqiao.whenHandsRest(update);
    else update();
  };

  /* A reason without a mark is never sent, so the server cannot pass it on to a new version of the table. The cards
     are matched by number, since their ids are new. A sheet that was submitted meanwhile gets nothing. */
  xiqiao.passOnReasons = (former, sheet) => {
    const isSameSheet = former.querySelector('form').dataset.token === sheet.querySelector('form').dataset.token;
    const numberOf = card => card.querySelector('.number-tag').textContent;
    for (const card of all(former, '[data-card].unscored')) {
      const successor = all(sheet, '[data-card]').find(other => numberOf(other) === numberOf(card));
      xiqiao.queue.release(card.id);
      if (!isSameSheet || !successor || !xiqiao.scoreCard.reason(card)) continue;
      const field = successor.querySelector('[data-reason]');
      field.value = xiqiao.scoreCard.reason(card);
      field.dispatchEvent(new Event('input', { bubbles: true }));
    }
  };
})();

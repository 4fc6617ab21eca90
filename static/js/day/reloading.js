/* Reloads 今天的评分 after an upgrade or a switch of 大字, but only when that costs the judge nothing. */
(() => {
  'use strict';

  const xiqiao = window.xiqiao;
  let isDue = false;
  let isChoosingFile = false;

  /* Old browsers do not report a cancelled choice, so the next touch of the page ends it too. */
  document.addEventListener('click', event => { isChoosingFile = event.target.type === 'file'; });
  ['change', 'cancel'].forEach(name => document.addEventListener(name, event => {
    if (event.target.type === 'file') isChoosingFile = false;
  }, true));

  const isOtherRelease = page => xiqiao.dayPage.filesOf(page).join() !== xiqiao.dayPage.filesOf(document).join();
  const appearanceOf = page => page.getElementById('day').dataset.appearance;
  const hasUnstoredInput = () => isChoosingFile || xiqiao.isComposing() || xiqiao.queue.isOnlyInMemory();

  /* Return whether a sheet is open that has been neither replaced nor submitted. */
  const isScoring = page => {
    const sheet = document.querySelector('[data-sheet-of]:not([hidden])');
    if (!sheet) return false;
    const link = page.getElementById(`station-${sheet.dataset.sheetOf}`);
    return !link || (xiqiao.isDaySheetOf(sheet, link) && !JSON.parse(link.dataset.told).submitted);
  };

  /* `page` is a fresh copy from the server. */
  const reloadIfOutdated = page => {
    isDue = isOtherRelease(page) || appearanceOf(page) !== appearanceOf(document);
    if (isDue && !isScoring(page) && !hasUnstoredInput()) window.location.reload();
  };

  xiqiao.dayReloading = { isOtherRelease, reloadIfOutdated, isDue: () => isDue };
})();

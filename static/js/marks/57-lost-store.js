/* Reloads a scoring page whose store is lost (49-queue-store.js), so that the queue can send what waits on disk. It does
   so only when the server has just responded, nothing exists in memory alone, and the judge has paused. */
(() => {
  'use strict';

  const xiqiao = window.xiqiao;
  const queue = xiqiao.queue;
  /* Milliseconds. */
  const PAUSE = 1500;
  const RETRY = 5000;
  /* A store that is lost again after each reload must leave the judge time to work. */
  const BETWEEN_RELOADS = 30000;
  let timer = null;
  let isChoosingFile = false;

  const isScoringPage = () => document.querySelector('[data-behaviour~="mark-queue"]');
  const isSafe = () => navigator.onLine && !document.hidden && !isChoosingFile && !queue.isOnlyInMemory() && !xiqiao.isComposing(document.body);
  const isTooSoon = () => Math.abs(Date.now() - (window.history.state || {}).reloadedAt) < BETWEEN_RELOADS;

  const reloadAfter = delay => {
    window.clearTimeout(timer);
    if (!queue.needsReload() || !isScoringPage()) return;
    const ownTimer = window.setTimeout(async () => {
      const response = isSafe() && !isTooSoon() && await queue.get(window.location.pathname).catch(() => null);
      if (timer !== ownTimer) return;
      if (!response || response.status >= 500 || !isSafe()) {
        reloadAfter(RETRY);
      } else if (response.ok && !response.redirected) {
        window.history.replaceState({ reloadedAt: Date.now() }, '');
        window.location.reload();
      }
    }, delay);
    timer = ownTimer;
  };

  document.addEventListener('xiqiao:store-lost', () => {
    if (isScoringPage()) queue.listen(() => reloadAfter(PAUSE));
  }, { once: true });
  for (const name of ['touchstart', 'keydown', 'click', 'change', 'cancel']) {
    document.addEventListener(name, event => {
      isChoosingFile = name === 'click' && event.target.type === 'file';
      reloadAfter(PAUSE);
    }, { capture: true, passive: true });
  }
})();

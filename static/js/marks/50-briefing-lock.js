/* Hides the applications and last problems on score sheets once the server has refused the judge. The offline copy of
   今天的评分 has to stay for its sheets, so the refusal is remembered until that page has been fetched again. */
(() => {
  'use strict';

  const KEY = 'xiqiao-briefings-locked';
  let isLockedHere = false; // For a browser that stores nothing.

  const isLocked = () => {
    try {
      return isLockedHere || Boolean(window.localStorage.getItem(KEY));
    } catch (error) {
      return false;
    }
  };

  const apply = () => document.body.classList.toggle('briefings-locked', isLocked());

  const lock = () => {
    isLockedHere = true;
    apply();
    try { window.localStorage.setItem(KEY, '1'); } catch (error) { /* The lock then lasts as long as the page. */ }
  };

  /* The page shows its words again only with `apply`, after it has replaced them by the fresh ones. */
  const release = () => {
    isLockedHere = false;
    try { window.localStorage.removeItem(KEY); } catch (error) { /* Nothing was stored. */ }
  };

  window.addEventListener('storage', event => { if (event.key === KEY && event.newValue) apply(); });

  window.xiqiao.briefingLock = { isLocked, apply, lock, release };
})();

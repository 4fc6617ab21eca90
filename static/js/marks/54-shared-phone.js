/* Hides a judge's sheets in her open tabs once she signs out or somebody else signs in, since a scan may open a new tab.
   The tabs tell each other through localStorage, which needs no network. Nothing is deleted, and the sheets return
   when she signs in again. The page of a slip changes nothing: it is still drawn for her, or for no account. */
(() => {
  'use strict';

  const xiqiao = window.xiqiao;
  const KEY = 'xiqiao-phone-user';
  const NOBODY = 'nobody';
  const showsSheets = window.location.pathname.startsWith(`${xiqiao.root}/sheets`);
  const notice = xiqiao.notice('warn', '这部手机已经退出或换人', '要接着评，请扫自己的评委条或者重新登录。');
  notice.setAttribute('role', 'alert');
  let isNoted = false; // If this page could not note its user, the stored one is outdated.

  const noteUser = user => {
    try {
      window.localStorage.setItem(KEY, user);
      isNoted = true;
    } catch (error) {
      /* The other tabs then learn of the change from the server. */
    }
  };

  const showOrHide = () => {
    if (!showsSheets || !isNoted) return;
    const main = document.getElementById('main');
    const user = window.localStorage.getItem(KEY);
    main.hidden = Boolean(user) && user !== xiqiao.account();
    if (main.hidden) main.before(notice);
    else notice.remove();
  };

  const noteSignIn = () => {
    if (xiqiao.account()) noteUser(xiqiao.account());
    showOrHide();
  };

  document.addEventListener('DOMContentLoaded', noteSignIn);
  document.addEventListener('xiqiao:signed-in-again', noteSignIn);
  window.addEventListener('storage', event => { if (event.key === KEY) showOrHide(); });
  document.addEventListener('visibilitychange', showOrHide); // A suspended tab may have missed the event.

  xiqiao.sharedPhone = { noteSignOut: () => noteUser(NOBODY) };
})();

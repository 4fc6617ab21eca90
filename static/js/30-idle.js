/* Warns two minutes before the session expires. The remaining time comes from the server, so activity in other windows
   counts too. */
(function () {
  'use strict';

  var xiqiao = window.xiqiao;
  /* Longest timer, in seconds. Browsers fire a timer of more than 24 days at once, and a phone stays signed in for
     90. */
  var LONGEST = 24 * 3600;

  xiqiao.behaviour('idle', function (element) {
    var limit = Number(element.getAttribute('data-idle-seconds'));
    var timer = null;
    if (!limit) return;

    function wait(seconds) {
      window.clearTimeout(timer);
      if (!document.body.contains(element)) return; /* The element was replaced; the new one has its own timer. */
      timer = window.setTimeout(ask, Math.min(Math.max(seconds, 5), LONGEST) * 1000);
    }

    function show(kind, word, text, buttons) {
      element.textContent = '';
      element.appendChild(xiqiao.notice(kind, word, text, buttons));
    }

    function answer(remaining) {
      if (remaining > 0) xiqiao.sharedPhone.noteSession();
      if (remaining > 130) {
        element.textContent = '';
        wait(remaining - 120);
      } else if (remaining > 0) {
        if (!element.firstChild) {
          show('warn', '还有约 2 分钟将自动退出', '已填内容会保存在本机草稿。', [xiqiao.button('继续使用', carryOn)]);
        }
        wait(Math.min(remaining + 1, 30));
      } else {
        expired();
      }
    }

    function expired() {
      window.clearTimeout(timer);
      show('warn', '登录已过期', '已填内容还在页面上。按保存后会请您重新登录。');
      xiqiao.sharedPhone.noteExpiry();
    }

    /* A 401 and a redirect to the sign-in page both mean that the session has ended. */
    function read(response) {
      if (!xiqiao.isOurs(response)) throw new Error('foreign');
      if (response.status === 401 || response.redirected) return { seconds: 0 };
      if (!response.ok) throw new Error(String(response.status));
      return response.json();
    }

    function send(url, options) {
      options.credentials = 'same-origin';
      window.fetch(url, options).then(read).then(function (body) { answer(body.seconds); })
        .catch(function () { wait(30); });
    }

    function ask() {
      if (!document.body.contains(element)) return;
      send(element.getAttribute('data-remaining-url'), { cache: 'no-store', headers: { Accept: 'application/json' } });
    }

    function carryOn() {
      send(element.getAttribute('data-keep-url'), {
        method: 'POST', headers: { Accept: 'application/json', 'X-CSRFToken': xiqiao.token(), 'X-Drawn-For': xiqiao.account() }
      });
    }

    function begin() {
      element.textContent = '';
      wait(limit - 120);
    }

    /* Polling does not count as user activity, here or on the server. */
    document.addEventListener('htmx:afterRequest', function (event) {
      if (event.detail.successful && !event.detail.requestConfig.headers['X-Polling']) begin();
    });
    document.addEventListener('token-renewed', begin);
    document.addEventListener('visibilitychange', function () { if (!document.hidden) ask(); });
    begin();
  });
})();

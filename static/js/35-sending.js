/* Shows a loading indicator at the top of the viewport shortly after a click, and says what to do if no response comes.
   For a navigation, it ignores a second click meanwhile, and ends with the next page or a download (which leaves the
   page in place). Browsers fire no event when they give up a navigation, so it also ends after a timeout. */
(function () {
  'use strict';

  var xiqiao = window.xiqiao;
  var MOMENT = 150;
  var LONG = 10000;
  var PATIENCE = 20000;
  var REDIRECT_PATIENCE = 60000; /* The page is out of date, so it should not take presses again soon. */
  var AWAITED = 'awaited=1';
  var SILENT = '还没有回音。请再等一等；一直没有回音的，请刷新页面，看看办成了没有。';
  var progress = { at: 0, text: '' };
  var leaving = null;

  /* Note that a request has made progress, which an upload gives in percent. */
  xiqiao.progressed = function (text) { progress = { at: Date.now(), text: text ? ' ' + text : '' }; };

  /* Start an indicator. Until it is given words, it appears only after a long silence. */
  xiqiao.indicator = function () {
    var box = xiqiao.make('div', { 'class': 'on-its-way', role: 'status' });
    var words = '';
    var timer = window.setInterval(function () {
      var text = Date.now() - progress.at > LONG ? SILENT : words && words + progress.text;
      if (box.textContent !== text) box.textContent = text;
      if (!text) xiqiao.remove(box);
      else if (!box.parentNode) document.body.appendChild(box);
    }, MOMENT);
    xiqiao.progressed();
    return {
      say: function (text) { words = text; },
      end: function () {
        window.clearInterval(timer);
        xiqiao.remove(box);
      }
    };
  };

  function isPost(form) { return (form.getAttribute('method') || '').toLowerCase() === 'post'; }

  function setCookie(seconds) {
    document.cookie = AWAITED + '; path=' + (xiqiao.root || '/') + '; max-age=' + seconds + '; samesite=lax' + (window.location.protocol === 'https:' ? '; secure' : '');
  }

  function isAwaited() { return document.cookie.indexOf(AWAITED) >= 0; }

  function setLeaving(navigation) {
    if (leaving) {
      window.clearTimeout(leaving.timer);
      window.clearInterval(leaving.watch);
      leaving.indicator.end();
    }
    leaving = navigation;
    document.dispatchEvent(new CustomEvent('xiqiao:leaving'));
  }

  function stay() { setLeaving(null); }

  /* Show the indicator for a navigation, which cancels the previous one. `redirection` is given if a response caused
     it. The server deletes the cookie when it responds with a download (core/http/headers.py). */
  function leave(pressed, redirection) {
    setCookie(90);
    var indicator = xiqiao.indicator();
    indicator.say(isPost(pressed) ? '正在发送…' : '正在打开…');
    setLeaving({
      pressed: pressed,
      redirection: redirection,
      indicator: indicator,
      timer: window.setTimeout(stay, redirection ? REDIRECT_PATIENCE : PATIENCE),
      watch: isAwaited() ? window.setInterval(function () { if (!isAwaited()) stay(); }, MOMENT) : null
    });
  }

  /* Return whether a click on the link opens another page of this site in this window. */
  function isWay(link, event) {
    return !event.button && !event.ctrlKey && !event.metaKey && !event.shiftKey && !event.altKey && !link.target && !link.hasAttribute('download') &&
      link.origin === window.location.origin && (!link.hash || link.pathname + link.search !== window.location.pathname + window.location.search);
  }

  function pressedIn(event) { return event.target.closest ? event.target.closest('a[href], button') : null; }

  function again(event) {
    event.preventDefault();
    event.stopImmediatePropagation();
  }

  window.addEventListener('click', function (event) {
    var pressed = pressedIn(event);
    if (leaving && leaving.pressed === pressed) again(event);
  }, true);

  window.addEventListener('submit', function (event) { if (leaving && leaving.pressed === event.target) again(event); }, true);

  /* Handle the links and forms that no script has intercepted. */
  window.addEventListener('click', function (event) {
    var pressed = pressedIn(event);
    if (!event.defaultPrevented && pressed && pressed.tagName === 'A' && isWay(pressed, event)) leave(pressed);
  });

  window.addEventListener('submit', function (event) { if (!event.defaultPrevented) leave(event.target); });

  window.addEventListener('pagehide', function () { if (leaving) setCookie(0); });

  /* Remove the indicator when the page is shown again, or when the user was asked whether to leave and stayed. */
  window.addEventListener('pageshow', stay);
  /* A redirect to an anchor of this page fires popstate too, before it reloads. */
  window.addEventListener('popstate', function () { if (!xiqiao.redirection()) stay(); });
  window.addEventListener('beforeunload', function (event) {
    window.setTimeout(function () { if (event.defaultPrevented) stay(); }, 0);
  });

  xiqiao.leave = leave;
  xiqiao.isLeaving = function () { return Boolean(leaving); };
  xiqiao.redirection = function () { return leaving && leaving.redirection; };
})();

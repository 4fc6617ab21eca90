/* Shows a loading indicator with upload progress at the top of the viewport shortly after a click, and ignores a second
   click meanwhile. The indicator ends with a response, the next page or a download (which leaves the page in place).
   Browsers fire no event when they give up a navigation, so it also ends after a timeout. */
(function () {
  'use strict';

  var xiqiao = window.xiqiao;
  var MOMENT = 150;
  var PATIENCE = 20000;
  var AWAITED = 'awaited=1';
  var sent = [];

  function find(pressed) { return sent.filter(function (each) { return each.pressed === pressed; })[0]; }

  function isPost(form) { return (form.getAttribute('method') || '').toLowerCase() === 'post'; }

  function show(each) {
    each.said.textContent = each.said.textContent || (isPost(each.pressed) ? '正在发送…' : '正在打开…');
    document.body.appendChild(each.said);
  }

  function begin(pressed) {
    var each = { pressed: pressed, said: xiqiao.make('div', { 'class': 'on-its-way', role: 'status' }) };
    each.timer = window.setTimeout(function () { show(each); }, MOMENT);
    sent.push(each);
    return each;
  }

  function end(each) {
    window.clearTimeout(each.timer);
    window.clearInterval(each.watch);
    xiqiao.remove(each.said);
    sent = sent.filter(function (other) { return other !== each; });
  }

  function endAll() { sent.forEach(end); }

  function isAwaited() { return document.cookie.indexOf(AWAITED) >= 0; }

  function endLater(each) { window.setTimeout(function () { end(each); }, PATIENCE); }

  /* Show the indicator for an ordinary navigation. The server deletes the cookie when it responds with a download
     (core/http/headers.py). */
  function leave(pressed) {
    endAll(); /* A new navigation cancels the previous one. */
    var each = begin(pressed);
    document.cookie = AWAITED + '; path=' + (xiqiao.root || '/') + '; max-age=60; samesite=lax' + (window.location.protocol === 'https:' ? '; secure' : '');
    if (isAwaited()) each.watch = window.setInterval(function () { if (!isAwaited()) end(each); }, MOMENT);
    endLater(each);
  }

  /* Return whether the response redirects to another page, in which case the indicator stays. A redirect to an anchor
     on this page only scrolls. */
  function leadsAway(xhr) {
    var path = xhr.getResponseHeader('HX-Redirect');
    return Boolean(path) && (path.indexOf('#') < 0 || xhr.getResponseHeader('HX-Refresh') === 'true' ||
      new URL(path, window.location.href).pathname !== window.location.pathname);
  }

  /* Return whether a click on the link opens another page of this site in this window. */
  function isWay(link, event) {
    return !event.button && !event.ctrlKey && !event.metaKey && !event.shiftKey && !event.altKey && !link.target && !link.hasAttribute('download') &&
      link.host === window.location.host && (!link.hash || link.pathname + link.search !== window.location.pathname + window.location.search);
  }

  function pressedIn(event) { return event.target.closest ? event.target.closest('a[href], button') : null; }

  function again(event) {
    event.preventDefault();
    event.stopImmediatePropagation();
  }

  window.addEventListener('click', function (event) {
    var pressed = pressedIn(event);
    if (pressed && find(pressed)) again(event);
  }, true);

  window.addEventListener('submit', function (event) { if (find(event.target)) again(event); }, true);

  /* Handle the links and forms that no script has intercepted. */
  window.addEventListener('click', function (event) {
    var pressed = pressedIn(event);
    if (!event.defaultPrevented && pressed && pressed.tagName === 'A' && isWay(pressed, event)) leave(pressed);
  });

  window.addEventListener('submit', function (event) { if (!event.defaultPrevented) leave(event.target); });

  /* Handle htmx requests from clicks, submissions and file uploads, but not polling or autosaves. */
  document.addEventListener('htmx:beforeRequest', function (event) {
    var pressed = event.detail.requestConfig.elt;
    var cause = event.detail.requestConfig.triggeringEvent;
    var hasFiles = pressed.enctype === 'multipart/form-data';
    if (!cause || !(hasFiles || /^(click|submit)$/.test(cause.type)) || pressed.matches('[data-behaviour~="saves-itself"]')) return;
    var each = begin(pressed);
    xiqiao.endsInSilence(event.detail.xhr);
    if (!hasFiles) return;
    event.detail.xhr.upload.addEventListener('progress', function (progress) {
      if (progress.lengthComputable) each.said.textContent = '正在发送… ' + Math.floor(100 * progress.loaded / progress.total) + '%';
    });
  });

  document.addEventListener('htmx:afterRequest', function (event) {
    var each = find(event.detail.requestConfig.elt);
    if (!each) return;
    if (xiqiao.isOurs(event.detail.xhr) && leadsAway(event.detail.xhr)) endLater(each);
    else end(each);
  });

  /* Remove the indicator when the page is shown again, or when the user was asked whether to leave and stayed. */
  window.addEventListener('pageshow', endAll);
  window.addEventListener('popstate', endAll);
  window.addEventListener('beforeunload', function (event) {
    window.setTimeout(function () { if (event.defaultPrevented) endAll(); }, 0);
  });

  xiqiao.leave = leave;
})();

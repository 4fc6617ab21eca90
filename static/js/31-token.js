/* Handles a new sign-in on an open page: updates the CSRF token and retries requests that failed with the old
   session. */
(function () {
  'use strict';

  var xiqiao = window.xiqiao;

  function setAll(name, value) {
    Array.prototype.forEach.call(document.querySelectorAll('input[name="' + name + '"]'), function (field) {
      field.value = value;
    });
  }

  /* Number of sign-ins since this page was loaded. */
  var signIns = 0;
  xiqiao.signIns = function () { return signIns; };

  /* Open the sign-in dialog from the body of a 401, for requests made without htmx. */
  function signIn(html) {
    var before = signIns;
    if (html.indexOf('sign-in-title') < 0) return;
    xiqiao.whenHandsRest(function () {
      var dialog = document.getElementById('dialog');
      if (dialog.firstChild || before !== signIns) return;
      dialog.innerHTML = html;
      window.htmx.process(dialog);
      xiqiao.start(dialog);
    });
  }

  /* Apply a new CSRF token from the response and return whether there was one. The user is not asked to repeat
     anything. */
  function renews(answer) {
    var before = signIns;
    var named = xiqiao.headerOf(answer, 'HX-Trigger') || '';
    if (named.indexOf('token-renewed') < 0) return false;
    named = JSON.parse(named)['token-renewed'];
    named.isInSilence = true;
    document.dispatchEvent(new CustomEvent('token-renewed', { detail: named }));
    return before !== signIns;
  }

  /* Run a background request. `send` returns a promise of a fetch Response or an XMLHttpRequest. The request is retried
     after a 400 that brings a newer token, and after a 401 if the user has signed in since it was sent. Any other 401
     opens the sign-in dialog, unless `isLeftAlone` is set; the caller then resumes on `xiqiao:signed-in-again`. */
  xiqiao.asSignedIn = function (send, isLeftAlone) {
    var before = signIns;
    function again() { return xiqiao.asSignedIn(send, isLeftAlone); }
    return send().then(function (answer) {
      if (answer.status === 400 && renews(answer)) return again();
      if (answer.status !== 401) return answer;
      return Promise.resolve(answer.headers ? answer.text() : answer.responseText).then(function (html) {
        if (before !== signIns) return again();
        if (!isLeftAlone) signIn(html);
        return answer;
      });
    });
  };

  document.addEventListener('token-renewed', function (event) {
    var token = event.detail.token;
    var account = xiqiao.account();
    /* Accept a token only for the account that the page was rendered for. */
    if (!token || (event.detail.drawnFor && event.detail.drawnFor !== account)) return;
    document.querySelector('meta[name="csrf-token"]').setAttribute('content', token);
    document.body.setAttribute('hx-headers', JSON.stringify({ 'X-CSRFToken': token, 'X-Drawn-For': account }));
    setAll('csrf_token', token);
    setAll('drawn_for', account);
    var dialog = document.querySelector('[data-goes-on]');
    var goesOn = dialog ? dialog.getAttribute('data-goes-on') : '请再按一次刚才的按钮。';
    document.getElementById('dialog').textContent = '';
    document.dispatchEvent(new CustomEvent('xiqiao:dialog-closed'));
    signIns += 1;
    document.dispatchEvent(new CustomEvent('xiqiao:signed-in-again'));
    if (dialog || !event.detail.isInSilence) xiqiao.announce('good', '已重新登录', goesOn);
  });
})();

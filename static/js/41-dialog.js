/* Modal dialogs: they trap the focus, close on Escape and then restore the focus. The focus is also restored when an
   htmx request has caused it to be lost. */
(function () {
  'use strict';

  var returnTo = null;
  var asking = null;
  var isPressed = false; /* True if the focus was in the requesting element; an autosave may run without it. */
  var part = null; /* The fragment that htmx loaded last. */

  document.addEventListener('htmx:load', function (event) { part = event.target; });

  function headingOf(element) {
    if (!document.body.contains(element)) element = document.getElementById('main');
    while (element && !element.querySelector('h1, h2, h3')) element = element.parentElement;
    return element && element.querySelector('h1, h2, h3');
  }

  /* Restore the focus. If the button was swapped out, focus the heading of the fragment that replaced it. */
  function giveBack() {
    var target = returnTo;
    if (target && !document.body.contains(target)) {
      target = isPressed && headingOf(part);
      if (target) target.setAttribute('tabindex', '-1');
    }
    if (target) target.focus({ preventScroll: true });
    returnTo = null;
  }

  document.addEventListener('xiqiao:dialog-closed', giveBack);

  /* Remember the pressed button: it is disabled during its request and so loses the focus. */
  document.addEventListener('htmx:beforeRequest', function (event) {
    var element = event.detail.elt;
    if (element.closest('.overlay') || !element.matches('form, a, button')) return; /* Other elements send background requests. */
    asking = element;
    isPressed = element.contains(document.activeElement);
    returnTo = element.matches('form') ? element.querySelector('button[type=submit]') : element;
  });

  /* Ignore a 401 that arrives while a dialog is open or after the user has signed in again. It must not ask for the
     password a second time. */
  document.addEventListener('htmx:beforeSwap', function (event) {
    var xhr = event.detail.xhr;
    var isSignedIn = xhr.signIns !== window.xiqiao.signIns();
    var told = /data-goes-on="([^"]+)"/.exec(xhr.responseText);
    if (xhr.status !== 401 || event.detail.requestConfig.elt.closest('#dialog') || !(isSignedIn || document.querySelector('#dialog .overlay'))) return;
    event.detail.shouldSwap = false;
    if (isSignedIn && told) window.xiqiao.announce('good', '已重新登录', told[1]);
  });

  /* Restore the focus if the request left it on the body. */
  document.addEventListener('htmx:afterRequest', function (event) {
    if (event.detail.requestConfig.elt !== asking) return;
    window.setTimeout(function () {
      if (document.activeElement === document.body && !document.querySelector('.overlay')) giveBack();
    }, 50);
  });

  window.xiqiao.behaviour('dialog', function (overlay) {
    function stops() {
      return Array.prototype.filter.call(
        overlay.querySelectorAll('a[href], button, input, select, textarea'),
        function (element) { return !element.disabled && element.type !== 'hidden'; });
    }

    function close() {
      window.xiqiao.remove(overlay);
      giveBack();
    }

    overlay.addEventListener('keydown', function (event) {
      var list = stops();
      var last = list[list.length - 1];
      if (event.key === 'Escape' && !event.isComposing) {
        close();
      } else if (event.key === 'Tab' && event.shiftKey && (document.activeElement === list[0] || list.indexOf(document.activeElement) < 0)) {
        event.preventDefault();
        last.focus();
      } else if (event.key === 'Tab' && !event.shiftKey && document.activeElement === last) {
        event.preventDefault();
        list[0].focus();
      }
    });
    Array.prototype.forEach.call(overlay.querySelectorAll('[data-close]'), function (button) {
      button.addEventListener('click', close);
    });

    if (document.activeElement !== document.body && !overlay.contains(document.activeElement)) returnTo = document.activeElement;
    (stops()[0] || overlay).focus();
  });
})();

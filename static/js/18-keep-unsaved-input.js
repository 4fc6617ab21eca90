/* Protects unsaved input from htmx swaps. When a response replaces other parts of the page (hx-swap-oob), a form with a
   submit button is preserved as it is; 39-keep-typing.js copies the values of all other forms. The response to a GET is
   dropped if the user has changed its fields meanwhile, since that change triggers another request. */
(function () {
  'use strict';

  var xiqiao = window.xiqiao;
  var active = null;

  function each(list, act) { Array.prototype.forEach.call(list, act); }

  function twinOf(element, fresh) { return element && element.id ? fresh.querySelector('[id="' + element.id + '"]') : null; }

  document.addEventListener('htmx:oobBeforeSwap', function (event) {
    var old = event.detail.target;
    var fresh = event.detail.fragment;
    active = document.activeElement;
    each(old.querySelectorAll('form[method=post]:not([data-behaviour~="saves-itself"]):not([data-pending])'), function (form) {
      if (form.contains(active) || Array.prototype.some.call(form.elements, xiqiao.isTyped)) {
        var part = form.closest('[id]');
        var twin = twinOf(part, fresh);
        if (twin && part !== old) twin.setAttribute('hx-preserve', 'true');
      }
    });
  });

  document.addEventListener('htmx:beforeSwap', function (event) {
    var asked = event.detail.requestConfig;
    if (asked.verb !== 'get') return;
    each(event.detail.target.querySelectorAll('input[type=text], textarea'), function (field) {
      var sent = asked.parameters[field.name];
      if (typeof sent === 'string' && sent !== field.value) event.detail.shouldSwap = false;
    });
  });

  /* Browsers from before 2025 remove the focus from an element that is moved. */
  document.addEventListener('htmx:oobAfterSwap', function () {
    if (document.activeElement === document.body && document.body.contains(active)) active.focus({ preventScroll: true });
  });
})();

/* Protects unsaved input from htmx swaps. When a response replaces other parts of the page (hx-swap-oob), a form with a
   submit button is preserved as it is, and an autosaving form has its values copied into the new markup. A part whose
   own submission is still pending is not replaced. The response to a GET is dropped if the user has changed its fields
   meanwhile, since that change triggers another request. */
(function () {
  'use strict';

  var xiqiao = window.xiqiao;
  var active = null;

  function each(list, act) { Array.prototype.forEach.call(list, act); }

  function twinOf(element, fresh) { return element && element.id ? fresh.querySelector('[id="' + element.id + '"]') : null; }

  function take(form, fresh) {
    each(form.elements, function (field) {
      var twin = xiqiao.isTyped(field) && twinOf(field, fresh);
      if (!twin) return;
      if (/^(checkbox|radio)$/.test(field.type)) twin.checked = field.checked;
      else twin.value = field.value;
    });
  }

  document.addEventListener('htmx:oobBeforeSwap', function (event) {
    var old = event.detail.target;
    var fresh = event.detail.fragment;
    active = document.activeElement;
    if (old.querySelector('form.htmx-request:not([data-behaviour~="saves-itself"])')) {
      event.detail.shouldSwap = false;
      return;
    }
    each(old.querySelectorAll('form[method=post]'), function (form) {
      if (form.matches('[data-behaviour~="saves-itself"]')) {
        if (!xiqiao.isStored(form)) take(form, fresh);
      } else if (form.contains(active) || Array.prototype.some.call(form.elements, xiqiao.isTyped)) {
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

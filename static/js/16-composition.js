/* Support for input methods (IME). While pinyin is being composed, a field holds letters that are not yet its text.
   Listeners therefore get a single `input` event when the composition ends. Code that would redraw the page or open a
   dialog can wait for that moment too. */
(function () {
  'use strict';

  var xiqiao = window.xiqiao;
  var REST = 1000;
  var field = null;
  var before = '';
  var told = null;
  var lastKey = 0;
  var waiting = [];

  function isComposing(root) { return Boolean(field) && document.contains(field) && (root || document).contains(field); }

  function ended() {
    var acts = waiting;
    waiting = [];
    acts.forEach(function (act) { Promise.resolve().then(act); }); /* One that throws must not stop the others. */
  }

  window.addEventListener('compositionstart', function (event) {
    field = event.target;
    before = field.value;
  }, true);

  window.addEventListener('input', function (event) {
    if ((field && event.target === field) || (event.isTrusted && event.target === told)) event.stopImmediatePropagation();
  }, true);

  /* Chromium fires the last `input` event of a composition before `compositionend`; Firefox fires it right after. */
  window.addEventListener('compositionend', function (event) {
    field = null;
    lastKey = Date.now(); /* A word can end without a key: by a tap, by handwriting or by dictation. */
    event.target.dispatchEvent(new Event('input', { bubbles: true }));
    told = event.target;
    window.setTimeout(function () {
      told = null;
      if (!field) ended();
    }, 0);
  }, true);

  window.addEventListener('keydown', function (event) {
    if (event.key !== 'Enter' && event.target.matches && event.target.matches('input, textarea')) lastKey = Date.now();
  }, true);

  /* Cancel a delayed htmx request that falls due during the next composition. The end of that one triggers it again. */
  document.addEventListener('htmx:confirm', function (event) {
    var cause = event.detail.triggeringEvent;
    if (cause && cause.type === 'input' && field && isComposing(event.target.closest('form'))) event.preventDefault();
  });

  xiqiao.isComposing = isComposing;

  /* Return the value of a field without the letters that are being composed. */
  xiqiao.standing = function (control) { return control === field ? before : control.value; };

  xiqiao.whenWordStands = function (act) {
    if (isComposing()) waiting.push(act);
    else act();
  };

  /* Run `act` once the user has paused typing. Use it for anything that takes the focus away. */
  xiqiao.whenHandsRest = function (act) {
    var left = lastKey + REST - Date.now();
    if (isComposing()) waiting.push(function () { xiqiao.whenHandsRest(act); });
    else if (left > 0) window.setTimeout(function () { xiqiao.whenHandsRest(act); }, left);
    else act();
  };
})();

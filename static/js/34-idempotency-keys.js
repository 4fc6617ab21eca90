/* Renews the idempotency key of a form (core/http/idempotency.py). A form gets a new key when it stays on the page after a
   successful response, or when the server reports that it was saved before with other values. Without a response the
   key stays, so that a retry is safe. An autosaving form keeps its key after a successful save. */
(function () {
  'use strict';

  var xiqiao = window.xiqiao;
  var tab = xiqiao.tabStore.read('tab') || { id: window.crypto.getRandomValues(new Uint32Array(4)).join('-'), attempt: 0 };

  /* Number the attempts, so that the later one wins if two arrive out of order. A request that the page has given up
     may still arrive, even after a reload, so the numbers of forms go on through all pages of the browser tab. */
  document.addEventListener('htmx:configRequest', function (event) {
    tab.attempt = Math.max(tab.attempt + 1, Date.now());
    event.detail.headers['X-Attempt'] = String(tab.attempt);
    if (event.detail.verb !== 'post' || !event.target.matches('form')) return;
    event.detail.headers['X-Tab'] = tab.id;
    xiqiao.tabStore.write('tab', tab);
  });

  function renew(form) {
    var field = form.querySelector('input[name="form_key"]');
    if (field) field.value = field.value.split('-')[0] + '-' + Date.now();
  }

  /* A redirect does not count as `successful`, so a user who comes back to this page still has the same key. */
  document.addEventListener('htmx:afterRequest', function (event) {
    var form = event.detail.requestConfig.elt;
    if (event.detail.successful && xiqiao.statusOf(event.detail.xhr) && !form.matches('[data-behaviour~="saves-itself"]')) renew(form);
  });
  document.addEventListener('form-saved-before', function (event) { renew(event.target); });

  xiqiao.renewKey = renew;
})();

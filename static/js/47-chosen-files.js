/* Warns before chosen files are lost. A file is uploaded only with its own form, so submitting another form would
   silently drop it. The warning appears once; a second press goes through. */
(function () {
  'use strict';

  var xiqiao = window.xiqiao;
  var warned = null;
  var isLeaving = false;

  /* Return whether the form swaps only a fragment and leaves the rest of the page in place. */
  xiqiao.staysHere = function (form) { return /^#(?!main$)/.test(form.getAttribute('hx-target')); };

  function chosen() {
    return Array.prototype.filter.call(document.querySelectorAll('form[method=post] input[type=file]'), function (input) {
      return input.files.length || input.parentNode.querySelector('[data-photograph]');
    });
  }

  document.addEventListener('submit', function (event) {
    var left = chosen().filter(function (input) { return input.form !== event.target; })[0];
    if (event.target.getAttribute('method') !== 'post' || xiqiao.staysHere(event.target)) return;
    var button = left && left.form.querySelector('button[type=submit]');
    var isUploading = xiqiao.uploads.unfinished().length > 0 && !event.target.matches('[data-behaviour~="sends-files"]');
    if (!isUploading && (!left || (left === warned && !button.disabled))) return;
    event.preventDefault();
    event.stopPropagation();
    if (isUploading || button.disabled) {
      xiqiao.announce('warn', '照片还在上传', '请等传完再按。');
      return;
    }
    warned = left;
    xiqiao.announce('warn', '选好的文件还没有上传', '要上传的，请点“' + button.textContent.trim() + '”。不要的，再按一次刚才的按钮。');
    button.focus();
  }, true);

  /* Do not warn about a navigation that the submission itself causes: a plain form post, or a redirect in the
     response. */
  window.addEventListener('submit', function (event) { 
    if (!event.defaultPrevented && event.target.getAttribute('method') === 'post') isLeaving = true;
  });
  document.addEventListener('htmx:beforeOnLoad', function (event) {
    if (event.detail.xhr.getResponseHeader('HX-Redirect') && !xiqiao.staysHere(event.detail.requestConfig.elt)) isLeaving = true;
  });

  /* 返回 and the tab bar would also drop the file, even during its upload. */
  window.addEventListener('beforeunload', function (event) {
    if (!xiqiao.uploads.unfinished().length && (isLeaving || !chosen().length)) {
      isLeaving = false;
      return;
    }
    event.preventDefault();
    event.returnValue = '';
  });
})();

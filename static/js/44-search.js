/* The global search field. The / key focuses it, or opens the search page if the header has no room for the field.
   Enter opens the first result, the arrow keys move between results, and Escape closes them. */
(function () {
  'use strict';

  var xiqiao = window.xiqiao;

  document.addEventListener('keydown', function (event) {
    var field = document.getElementById('find');
    if (event.key !== '/' || event.ctrlKey || event.altKey || event.metaKey || !field) return;
    if (event.target.closest && event.target.closest('input, select, textarea, [contenteditable]')) return;
    event.preventDefault();
    if (!field.offsetParent) {
      document.querySelector('.find-link').click();
      return;
    }
    field.focus();
    field.select();
  });

  xiqiao.behaviour('search', function (form) {
    var field = form.querySelector('input');
    var found = document.getElementById('found');
    var isPanel = form.contains(found);
    var answered = isPanel ? '' : field.value;

    function lines() { return Array.prototype.slice.call(found.querySelectorAll('a')); }

    function open(isOpen) { if (isPanel) found.hidden = !isOpen || !found.firstElementChild; }

    found.addEventListener('htmx:afterSwap', function () {
      answered = field.value;
      open(true);
      form.querySelector('[role=status]').textContent = spoken();
    });

    /* Return the text for screen readers: the number of results and the one that Enter opens. */
    function spoken() {
      var first = found.querySelector('.hit');
      if (!first) return found.textContent;
      var none = found.querySelector('.none');
      var result = none ? none.textContent : '找到 ' + found.querySelectorAll('.hit:not(.all)').length + ' 条。';
      return result + '回车打开“' + (first.querySelector('b') || first).textContent + '”，向下键选别的。';
    }

    function move(event) {
      var all = [field].concat(lines());
      var next = all[all.indexOf(document.activeElement) + (event.key === 'ArrowDown' ? 1 : -1)];
      if (next && !found.hidden) {
        event.preventDefault();
        next.focus();
      }
    }

    function pressed(event) {
      if (xiqiao.isComposing()) return;
      if (event.key === 'ArrowDown' || event.key === 'ArrowUp') move(event);
      if (event.key === 'Escape' && isPanel && !found.hidden) {
        event.preventDefault();
        field.focus();
        open(false);
      }
    }

    form.addEventListener('keydown', pressed);
    if (!isPanel) found.addEventListener('keydown', pressed);

    /* Enter opens the first result only if the results match the current query. Otherwise it opens the results page. */
    form.addEventListener('submit', function (event) {
      var first = found.querySelector('.hit');
      if (!first || found.hidden || answered !== field.value || document.activeElement !== field) return;
      event.preventDefault();
      first.click();
    });

    /* Restore the query when the same account comes back from a result. Browsers leave the field empty on a page that
       is fetched again. */
    if (isPanel) {
      var whose = document.body.getAttribute('data-account');
      var left = (window.history.state || {}).search;
      if (left && left.whose === whose) field.value = left.words;
      found.addEventListener('click', function (event) {
        if (!event.target.closest('a')) return;
        window.history.replaceState(Object.assign({}, window.history.state, { search: { words: field.value, whose: whose } }), '');
      });
    }

    field.addEventListener('focus', function () {
      open(true);
      if (isPanel && field.value && answered !== field.value) window.htmx.trigger(field, 'again');
    });
    document.addEventListener('click', function (event) { if (!form.contains(event.target)) open(false); });
    document.addEventListener('focusin', function (event) { if (!form.contains(event.target)) open(false); });
  });
})();

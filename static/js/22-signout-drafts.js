/* Lists the unsent drafts of this account: on 我的工作台, because their forms may no longer exist, and at sign-out,
   before they are deleted. */
(function () {
  'use strict';

  var xiqiao = window.xiqiao;
  var make = xiqiao.make;

  var boxes = 0;

  function allValues(record) { return record ? [record.values].concat(allValues(record.earlier)) : []; }

  function asText(records) {
    return records.map(function (record) {
      var lines = ['【' + record.title + '】 ' + xiqiao.drafts.time(record.at)];
      allValues(record).forEach(function (values) {
        Object.keys(values).forEach(function (name) {
          var text = values[name].join('、');
          if (text) lines.push((record.labels[name] || name) + '：' + text);
        });
      });
      return lines.join('\r\n');
    }).join('\r\n\r\n');
  }

  /* WeChat's browser blocks downloads, so the text is shown as well. */
  function exportBox(records, buttons) {
    var number = boxes++;
    var area = make('textarea', { 'class': 'control', rows: '8', readonly: '', id: 'drafts-text' + number });
    var box = make('div', { 'class': 'field', hidden: '' }, [
      make('label', { 'class': 'field-label', 'for': 'drafts-text' + number }, ['草稿内容']),
      make('p', { 'class': 'hint' }, ['如果没有开始下载，请复制下面的文字。']), area
    ]);
    var start = xiqiao.button('导出为文本', function () {
      area.value = asText(records);
      box.hidden = false;
      var link = make('a', { href: 'data:text/plain;charset=utf-8,' + encodeURIComponent('\ufeff' + area.value), download: '草稿.txt' });
      document.body.appendChild(link);
      link.click();
      xiqiao.remove(link);
      area.focus();
    });
    return make('div', {}, [make('div', { 'class': 'buttons' }, [start].concat(buttons || [])), box]);
  }

  function show(element, records) {
    var form = element.closest('form');
    var submit = form.querySelector('button[type=submit]');
    var tick = make('input', { type: 'checkbox', id: 'discard-drafts' });
    var items = records.map(function (record) {
      return make('li', {}, [record.title + '（' + xiqiao.drafts.time(record.at) + '）']);
    });
    element.appendChild(xiqiao.notice('warn', '本机还有 ' + records.length + ' 份未提交的草稿', '退出后不能恢复。'));
    element.appendChild(make('ul', {}, items));
    element.appendChild(exportBox(records));
    element.appendChild(make('div', { 'class': 'choice' }, [tick, make('label', { 'for': 'discard-drafts' }, ['丢弃这些草稿并退出'])]));
    element.hidden = false;
    submit.disabled = true;
    tick.addEventListener('change', function () { submit.disabled = !tick.checked; });

    var isCleared = false;
    document.addEventListener('submit', function (event) { /* Capture phase, so that this runs before htmx. */
      if (event.target !== form || isCleared) return;
      event.preventDefault();
      event.stopImmediatePropagation();
      Promise.all(records.map(function (record) { return xiqiao.drafts.remove(record.name); }))
        .catch(function () {})
        .then(function () { isCleared = true; submit.click(); });
    }, true);
  }

  function drop(record, item) {
    return xiqiao.button('丢弃', function () {
      xiqiao.drafts.remove(record.name).then(function () { xiqiao.remove(item); });
    });
  }

  /* List all drafts, or those whose names begin with `data-of`: drafts for the same object that were left on another
     page. */
  xiqiao.behaviour('own-drafts', function (element) {
    xiqiao.drafts.mine().then(function (all) {
      var records = all.filter(function (record) { return record.name.indexOf(element.getAttribute('data-of') || '') === 0; });
      var here = window.location.pathname + window.location.search;
      if (!records.length) return;
      element.appendChild(xiqiao.notice('info', '这台设备上有 ' + records.length + ' 份没有提交的草稿', ''));
      records.forEach(function (record) {
        var title = record.title + '（' + xiqiao.drafts.time(record.at) + '）';
        var item = make('div', {}, [make('p', {}, [record.url && record.url !== here ? make('a', { href: record.url }, [title]) : title])]);
        item.appendChild(exportBox([record], [drop(record, item)]));
        element.appendChild(item);
      });
      element.hidden = false;
    }, function () {});
  });

  xiqiao.behaviour('signout-drafts', function (element) {
    xiqiao.drafts.mine().then(function (records) { if (records.length) show(element, records); }, function () {});
  });
})();

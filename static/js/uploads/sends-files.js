/* A form that only uploads files. They are sent as soon as they are chosen, because users assume so and move on to the
   next button. Without scripts the form sends all files at once. The response status gives the result for each file:
   201 added, 200 already there, 422 rejected. */
(function () {
  'use strict';

  var xiqiao = window.xiqiao;

  xiqiao.behaviour('sends-files', function (form) {
    var input = form.querySelector('input[type=file]');
    var button = form.querySelector('button[type=submit]');
    var progress = form.querySelector('[data-progress]');
    var sent = document.getElementById(form.getAttribute('data-sent'));
    var word = input.accept ? '张' : '个';
    button.hidden = form.matches('.add-photo'); /* In that form the file input itself looks like a button. */
    var total = 0;
    var taken = 0;
    var doubles = 0;
    var refusals = {}; /* Files with the same error share one notice. */
    var notices = [];
    var sender = xiqiao.sender(form.action, input, {
      isDrawn: true,
      going: function (file, how_far) {
        progress.textContent = '正在上传第 ' + (total - sender.left() + 1) + ' ' + word + '，共 ' + total + ' ' + word + '… ' + how_far;
      },
      broken: function (file, left) { progress.textContent = '网络断了，还有 ' + left + ' ' + word + '没有传上去。网络通了会接着传。'; },
      answered: function (file, xhr) {
        if (xhr.status === 201) taken += 1;
        if (xhr.status === 200) doubles += 1;
        if (xhr.status < 300 || xhr.status === 422) xiqiao.whenWordStands(function () { show(xhr.responseText); });
        else say(file, (xhr.status === 409 ? reason(xhr.responseText) : xhr.status === 404 ? '这个页面已经失效，没有收下。' : xhr.status === 413 ? '文件太大，没有收下。' : '没有收下，请刷新页面再试。'));
        settled();
      },
      refused: function (file, words) {
        say(file, words);
        settled();
      }
    });

    function settled() {
      if (sender.left()) return;
      input.value = '';
      button.disabled = false;
      progress.textContent = [taken && '已添加 ' + taken + ' ' + word, doubles && doubles + ' ' + word + '原来就有'].filter(Boolean).join('，');
    }

    /* Return the text below the heading of an error notice (templates/errors/_notice.html). */
    function reason(html) {
      return new DOMParser().parseFromString(html, 'text/html').querySelectorAll('.notice p')[1].textContent;
    }

    /* Show the error of a file. It stays visible while the other files are uploaded. */
    function say(file, words) {
      var said = refusals[words] = refusals[words] || { first: file.name, count: 0 };
      said.count += 1;
      var notice = xiqiao.notice('bad', '', said.first + (said.count > 1 ? ' 等 ' + said.count + ' ' + word : '') + '：' + words);
      if (said.notice) xiqiao.remove(said.notice);
      notices = notices.filter(function (other) { return other !== said.notice; });
      notices.push(sent.appendChild(notice));
      said.notice = notice;
    }

    function show(html) {
      var before = form.getBoundingClientRect().top;
      window.htmx.swap(sent, html, { swapStyle: 'innerHTML' });
      Array.prototype.filter.call(sent.children, function (each) { return each.matches('.notice'); }).forEach(function (notice) {
        if (notices.some(function (other) { return other.textContent === notice.textContent; })) xiqiao.remove(notice);
        else notices.push(notice);
      });
      notices.forEach(function (notice) { sent.appendChild(notice); });
      window.scrollBy(0, form.getBoundingClientRect().top - before); /* Keep the form in place when the content above grows. */
    }

    input.addEventListener('change', function () {
      var files = Array.prototype.slice.call(input.files);
      if (sender.left() || !files.length) return;
      notices.forEach(xiqiao.remove);
      notices = [];
      refusals = {};
      taken = doubles = 0;
      total = files.length;
      button.disabled = true;
      sender.add(files);
    });

    form.addEventListener('submit', function (event) {
      event.preventDefault();
      if (sender.left()) sender.goOn();
      else progress.textContent = '请先选' + (input.accept ? '照片。' : '文件。');
    });
  });
})();

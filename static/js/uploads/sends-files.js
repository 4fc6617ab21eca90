/* A form that only uploads files. They are sent as soon as they are chosen, because users assume so and move on to the
   next button. Without scripts the form sends all files at once. The response status gives the result for each file:
   201 added, 200 already there, 422 rejected. */
(function () {
  'use strict';

  var xiqiao = window.xiqiao;
  /* An upload outlives its form. A form that a response has drawn anew joins the upload to its address. */
  var uploads = {};

  /* Start the upload for a file input, and return a function that connects a form to it. */
  function uploadFor(input) {
    var form = input.form;
    var word = input.accept ? '张' : '个';
    var isContinued = false; /* True if the chooser opened during an upload, whose result the user may not have seen. */
    var total = 0;
    var taken = 0;
    var doubles = 0;
    var refusals = {}; /* Files with the same error share one notice. */
    var notices = [];
    var sender = xiqiao.sender(form.action, input, {
      isDrawn: true,
      going: function (file, how_far) {
        report('正在上传第 ' + (total - sender.left() + 1) + ' ' + word + '，共 ' + total + ' ' + word + '… ' + how_far);
      },
      broken: function (file, left) { report('网络断了，还有 ' + left + ' ' + word + '没有传上去：' + sender.names().join('、') + '。网络通了会接着传。'); },
      answered: function (file, xhr) {
        if (xhr.status === 201) taken += 1;
        if (xhr.status === 200) doubles += 1;
        settled();
        if (xhr.status < 300 || xhr.status === 422) xiqiao.whenWordStands(function () { show(xhr.responseText); });
        else say(file, (xhr.status === 409 ? reason(xhr.responseText) : xhr.status === 404 ? '这个页面已经失效，没有收下。' : xhr.status === 413 ? '文件太大，没有收下。' : '没有收下，请刷新页面再试。'));
      },
      refused: function (file, words) {
        say(file, words);
        settled();
      }
    });
    xiqiao.uploads.watch(sender.names);

    function listOfSent() { return document.getElementById(form.getAttribute('data-sent')); }
    function put(notice) { return (listOfSent() || document.getElementById('notices')).appendChild(notice); }

    function report(text) {
      form.querySelector('[data-progress]').textContent = text;
      form.querySelector('button[type=submit]').disabled = sender.left() > 0;
      form.toggleAttribute('data-uploading', sender.left() > 0);
    }

    function settled() {
      if (!sender.left()) report([taken && '已添加 ' + taken + ' ' + word, doubles && doubles + ' ' + word + '原来就有'].filter(Boolean).join('，'));
    }

    /* Return the text below the heading of an error notice (templates/errors/_notice.html). */
    function reason(html) {
      return new DOMParser().parseFromString(html, 'text/html').querySelectorAll('.notice p')[1].textContent;
    }

    /* Show the error of a file. It stays visible while the other files are uploaded. */
    function say(file, words) {
      var said = refusals[words] = refusals[words] || { names: [] };
      said.names.push(file.name);
      var notice = xiqiao.notice('bad', '', said.names.join('、') + '：' + words);
      if (said.notice) xiqiao.remove(said.notice);
      notices = notices.filter(function (other) { return other !== said.notice; });
      notices.push(put(notice));
      said.notice = notice;
    }

    function show(html) {
      var before = form.getBoundingClientRect().top;
      var sent = listOfSent() || new DOMParser().parseFromString(html, 'text/html').body;
      if (listOfSent()) window.htmx.swap(sent, html, { swapStyle: 'innerHTML' });
      Array.prototype.filter.call(sent.children, function (each) { return each.matches('.notice'); }).forEach(function (notice) {
        if (notices.some(function (other) { return other.textContent === notice.textContent; })) xiqiao.remove(notice);
        else notices.push(notice);
      });
      notices.forEach(put);
      window.scrollBy(0, form.getBoundingClientRect().top - before); /* Keep the form in place when the content above grows. */
    }

    function choose(event) {
      var files = Array.prototype.slice.call(event.target.files);
      if (!files.length) return;
      if (!sender.left() && !isContinued) {
        notices.splice(0).forEach(xiqiao.remove);
        refusals = {};
        total = taken = doubles = 0;
      }
      total += files.length;
      sender.add(files);
      event.target.value = ''; /* Otherwise the same file could not be chosen again. */
      report('正在上传，共 ' + total + ' ' + word + '…');
    }

    return function (fresh) {
      var text = form.querySelector('[data-progress]').textContent;
      var field = fresh.querySelector('input[type=file]');
      form = fresh;
      form.querySelector('button[type=submit]').hidden = form.matches('.add-photo'); /* There the file input itself looks like a button. */
      if (sender.left()) report(text);
      notices.filter(function (notice) { return notice.matches('.bad, .warn'); }).forEach(put);
      field.addEventListener('click', function () { isContinued = sender.left() > 0; });
      field.addEventListener('change', choose);
      form.addEventListener('submit', function (event) {
        event.preventDefault();
        if (sender.left()) sender.goOn();
        else report('请先选' + (input.accept ? '照片。' : '文件。'));
      });
      choose({ target: field }); /* On a slow connection the user may have chosen before the scripts loaded. */
    };
  }

  xiqiao.behaviour('sends-files', function (form) {
    uploads[form.action] = uploads[form.action] || uploadFor(form.querySelector('input[type=file]'));
    uploads[form.action](form);
  });
})();

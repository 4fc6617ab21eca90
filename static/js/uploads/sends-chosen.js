/* Uploads the photographs of a text form one at a time as soon as they are chosen, while the user is still writing, and
   retries after a network failure. Submitting waits for the uploads, and the form then sends references to them.
   Without scripts the form sends all files itself. */
(function () {
  'use strict';

  var xiqiao = window.xiqiao;

  xiqiao.behaviour('sends-chosen', function (input) {
    var form = input.form;
    var list = input.parentNode.appendChild(xiqiao.make('ul', { 'class': 'plain-list' }));
    var most = Number(input.getAttribute('data-most'));
    var chosen = [];
    var pressed = null;
    var promise = xiqiao.make('span', { 'class': 'soft', role: 'status' });
    var sender = xiqiao.sender(input.getAttribute('data-send-to'), input, {
      going: function (file, how_far) { itemOf(file).say('正在上传 ' + how_far); },
      broken: function (file) { itemOf(file).say('没有传上去，会再试'); },
      refused: refused,
      answered: function (file, xhr) {
        if (xhr.status !== 200) {
          refused(file, xhr.status === 422 ? JSON.parse(xhr.responseText).refusal : '照片太大，或者现在收不下。');
          return;
        }
        arrived(itemOf(file), JSON.parse(xhr.responseText).words);
        submitAfterThem();
      }
    });

    function refused(file, words) {
      var item = itemOf(file);
      item.say('没有收下：' + words);
      item.element.removeAttribute('data-photograph');
      pressed = null;
      xiqiao.remove(promise);
      submitAfterThem();
    }

    function itemOf(file) { return chosen.filter(function (each) { return each.file === file; })[0].item; }

    function line(name, drop) {
      var said = xiqiao.make('span', { role: 'status' });
      var button = xiqiao.button('删除', drop);
      var item = xiqiao.make('li', { 'data-photograph': '' }, [name + ' ', said, ' ', button]);
      button.setAttribute('aria-label', '删除照片：' + name);
      list.appendChild(item);
      return { element: item, say: function (words) { said.textContent = words; } };
    }

    /* Add a hidden field that refers to the uploaded file. */
    function arrived(item, words) {
      item.element.appendChild(xiqiao.make('input', { type: 'hidden', name: input.name + '-sent', value: words }));
      item.say('已上传');
    }

    function take(file) {
      var item = line(file.name, function () {
        sender.drop(file);
        xiqiao.remove(item.element);
        submitAfterThem();
      });
      item.say('等待上传');
      chosen.push({ file: file, item: item });
      sender.add([file]);
    }

    function submitAfterThem() {
      if (sender.left()) return;
      xiqiao.remove(promise);
      if (pressed) pressed.click();
      pressed = null;
    }

    /* List the files that were uploaded before the form came back with errors. */
    Array.prototype.forEach.call(input.parentNode.querySelectorAll('input[name="' + input.name + '-sent"]'), function (hidden) {
      var item = line(hidden.value.replace(/^\S+ /, ''), function () { xiqiao.remove(item.element); });
      item.element.appendChild(hidden);
      item.say('已上传');
    });

    input.addEventListener('change', function () {
      var files = Array.prototype.slice.call(input.files);
      var room = Math.max(0, most - list.querySelectorAll('[data-photograph]').length);
      var names = files.slice(room).map(function (file) { return file.name; });
      files.slice(0, room).forEach(take);
      if (names.length) xiqiao.announce('warn', '最多 ' + most + ' 张照片', names.join('、') + ' 没有加上。');
      input.value = '';
    });

    document.addEventListener('submit', function (event) {
      if (event.target !== form || !sender.left()) return;
      event.preventDefault();
      event.stopImmediatePropagation();
      pressed = form.querySelector('button[type=submit]');
      pressed.parentNode.insertBefore(promise, pressed.nextSibling);
      promise.textContent = '照片还在上传，传完会自动提交';
      sender.goOn();
    }, true);
  });
})();

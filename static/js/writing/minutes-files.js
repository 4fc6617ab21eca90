/* Files chosen on 记录会议. A Word file is read into the text at once. Scans and photographs wait for the record to begin;
   photographs are scaled down so that many fit into one request. A further choice would replace the waiting files, so
   all are then sent, and the page lists them. */
(function () {
  'use strict';

  var xiqiao = window.xiqiao;
  /* MAX_CONTENT_LENGTH in app.py. The server may cut off a larger request without a response. */
  var LARGEST_REQUEST = 22 << 20;

  function isPicture(file) { return /^image\//.test(file.type); }

  function waits(file) { return isPicture(file) || file.type === 'application/pdf'; }

  function namesOf(files) { return files.map(function (file) { return file.name; }).join('、'); }

  xiqiao.behaviour('minutes-files', function (input) {
    var read = input.form.querySelector('[data-read]');
    var held = Array.prototype.slice.call(input.files); /* On a slow connection the user may have chosen already. */
    var refusal = null;
    read.hidden = true;

    function replaceFiles(files, blobs) {
      var transfer = new DataTransfer();
      blobs.forEach(function (blob, index) { transfer.items.add(new File([blob], files[index].name, { type: blob.type })); });
      input.files = transfer.files;
    }

    /* Files that are too large for one request would make every further choice fail with them. */
    input.form.addEventListener('htmx:afterRequest', function (event) {
      var size = Array.prototype.reduce.call(input.files, function (sum, file) { return sum + file.size; }, 0);
      if (event.target !== input.form || !size || (event.detail.xhr.status !== 413 && size <= LARGEST_REQUEST)) return;
      refusal = xiqiao.notice('bad', '文件太大，没有收下', namesOf(held) + '。请压缩或者少选几个，其余的稍后作为附件添加。');
      input.after(refusal);
      input.value = '';
      held = [];
    });

    input.addEventListener('change', function () {
      var earlier = held.filter(waits);
      var files = held = earlier.concat(Array.prototype.slice.call(input.files));
      var isSent = earlier.length > 0 || !files.every(waits);
      if (!files.length) return;
      xiqiao.remove(refusal);
      input.toggleAttribute('data-preparing', isSent);
      try {
        if (earlier.length) replaceFiles(files, files);
      } catch (error) {
        input.after(xiqiao.notice('warn', '先选的文件没有加上', namesOf(earlier) + '。请一次选齐。'));
        held = Array.prototype.slice.call(input.files);
        input.removeAttribute('data-preparing');
        read.hidden = false;
        return;
      }
      /* One at a time, for the memory of old phones. A browser that cannot replace the files sends them as they are. */
      files.reduce(function (before, file) {
        return before.then(function (blobs) {
          return (isPicture(file) ? xiqiao.pictures.lighter(file) : Promise.resolve(file)).then(function (blob) { return blobs.concat(blob); });
        });
      }, Promise.resolve([])).then(function (blobs) {
        if (files === held && files.some(isPicture)) replaceFiles(files, blobs);
      }).catch(function () {}).then(function () {
        if (files !== held) return;
        input.removeAttribute('data-preparing');
        if (!isSent) return;
        read.hidden = false; /* It is needed again if the request fails. */
        read.click();
      });
    });
  });
})();

/* Files chosen on 记录会议. A Word file is read into the text at once. Scans and photographs wait for the record to begin;
   photographs are scaled down so that many fit into one request. */
(function () {
  'use strict';

  var xiqiao = window.xiqiao;

  function isPicture(file) { return /^image\//.test(file.type); }

  function waits(file) { return isPicture(file) || file.type === 'application/pdf'; }

  xiqiao.behaviour('minutes-files', function (input) {
    var read = input.form.querySelector('[data-read]');
    read.hidden = true;

    function replaceFiles(files, blobs) {
      var transfer = new DataTransfer();
      blobs.forEach(function (blob, index) { transfer.items.add(new File([blob], files[index].name, { type: blob.type })); });
      if (input.files[0] === files[0]) input.files = transfer.files;
    }

    input.addEventListener('change', function () {
      var files = Array.prototype.slice.call(input.files);
      if (!files.length) return;
      /* One at a time, for the memory of old phones. A browser that cannot replace the files sends them as they are. */
      files.reduce(function (before, file) {
        return before.then(function (blobs) {
          return (isPicture(file) ? xiqiao.pictures.lighter(file) : Promise.resolve(file)).then(function (blob) { return blobs.concat(blob); });
        });
      }, Promise.resolve([])).then(function (blobs) {
        if (files.some(isPicture)) replaceFiles(files, blobs);
      }).catch(function () {}).then(function () {
        if (!files.every(waits)) read.click();
      });
    });
  });
})();

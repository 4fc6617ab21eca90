/* Uploads files one at a time, so that a weak network interrupts at most one. It resumes by itself after a network
   failure or a new sign-in; the server recognises duplicates. `input` is the file input: its name is the name of the
   upload field, and if it accepts only pictures, they are scaled down. `tell` holds the callbacks:
   going(file, progress) and broken(file, number_left) report on the upload;
   answered(file, xhr) is called before the next upload starts;
   refused(file, message) is called before any upload for a file that is not a picture;
   isDrawn is true if the responses replace a part of the page, so that each upload must take its turn (36-turns.js). */
(function () {
  'use strict';

  var xiqiao = window.xiqiao;

  xiqiao.sender = function (url, input, tell) {
    var waiting = [];
    var wait = 0;
    var timer = null;
    var isRunning = false;

    function post(file) {
      return (input.accept ? xiqiao.pictures.lighter(file) : Promise.resolve(file)).then(function (made) {
        var body = new FormData();
        body.append(input.name, made, file.name);
        function upload() { return xiqiao.upload(url, body, function (how_far) { tell.going(file, how_far); }); }
        return tell.isDrawn ? xiqiao.inTurn(upload) : upload();
      });
    }

    function drop(file) { waiting = waiting.filter(function (other) { return other !== file; }); }

    function check(file) {
      return (input.accept ? xiqiao.pictures.refusal(file) : Promise.resolve('')).then(function (words) {
        if (!words || waiting.indexOf(file) < 0) return;
        drop(file);
        tell.refused(file, words);
      });
    }

    function next() {
      var file = waiting[0];
      window.clearTimeout(timer);
      if (isRunning || !file || !document.body.contains(input)) return;
      isRunning = true;
      tell.going(file, '');
      post(file).then(function (xhr) {
        isRunning = false;
        if (xhr.status === 401) return;
        if (xhr.status >= 500 || xhr.status === 429) throw new Error(xhr.status);
        wait = 0;
        if (waiting.indexOf(file) >= 0) { /* The user has not removed it meanwhile. */
          drop(file);
          tell.answered(file, xhr);
        }
        next();
      }).catch(function () {
        isRunning = false;
        tell.broken(file, waiting.length);
        wait = xiqiao.longer(wait);
        timer = window.setTimeout(next, wait);
      });
    }

    window.addEventListener('online', next);
    document.addEventListener('xiqiao:signed-in-again', next);

    return {
      add: function (files) {
        waiting = waiting.concat(files);
        Promise.all(files.map(check)).then(next);
      },
      drop: drop,
      goOn: next,
      left: function () { return waiting.length; }
    };
  };
})();

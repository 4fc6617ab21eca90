/* Checks responses, computes retry delays and uploads files. Only a response with the X-Xiqiao header comes from this
   application. A proxy error or a Wi-Fi login page says nothing about the request and counts as a network failure. htmx
   handles a response only after an IME composition has ended, and a 401 (the sign-in dialog) only after the user has
   paused typing. */
(function () {
  'use strict';

  var xiqiao = window.xiqiao;
  var SILENCE = 60000;

  /* `answer` is an XMLHttpRequest or a fetch Response. */
  xiqiao.headerOf = function (answer, name) { return answer.headers ? answer.headers.get(name) : answer.getResponseHeader(name); };
  xiqiao.isOurs = function (answer) { return xiqiao.headerOf(answer, 'X-Xiqiao') !== null; };

  /* Return the status of an htmx request, or 0 if the page cannot show what became of it. */
  xiqiao.statusOf = function (xhr) { return xiqiao.isOurs(xhr) && !xhr.isUndrawn ? xhr.status : 0; };

  /* Return the next retry delay: 2, 4, 8 … seconds, at most a minute. */
  xiqiao.longer = function (wait) { return Math.min(wait ? 2 * wait : 2000, 60000); };

  /* Time out only after SILENCE milliseconds without upload progress, so that a large upload may take longer. */
  xiqiao.endsInSilence = function (xhr) {
    var begun = Date.now();
    xhr.timeout = SILENCE;
    xhr.upload.addEventListener('progress', function (event) {
      xhr.timeout = Date.now() - begun + SILENCE;
      xiqiao.progressed(event.loaded < event.total ? Math.floor(100 * event.loaded / event.total) + '%' : '');
    });
  };

  /* Upload one file. `told` is called with the progress in percent. */
  xiqiao.upload = function (url, body, told) {
    return xiqiao.asSignedIn(function () {
      return new Promise(function (done, failed) {
        var xhr = new XMLHttpRequest();
        xhr.open('POST', url);
        xhr.setRequestHeader('HX-Request', 'true');
        xhr.setRequestHeader('X-CSRFToken', xiqiao.token());
        xhr.setRequestHeader('X-Drawn-For', xiqiao.account());
        xhr.upload.onprogress = function (event) {
          if (event.lengthComputable) told(Math.floor(100 * event.loaded / event.total) + '%');
        };
        xhr.onloadend = function () {
          if (xiqiao.isOurs(xhr) || xhr.status === 413) done(xhr); /* A proxy would refuse that size again. */
          else failed(new Error('no answer'));
        };
        xiqiao.endsInSilence(xhr);
        xhr.send(body);
      });
    });
  };

  document.addEventListener('htmx:beforeSend', function (event) {
    var xhr = event.detail.xhr;
    var read = xhr.onload;
    xhr.signIns = xiqiao.signIns();

    /* If drawing a response throws, htmx never ends the request, and its form would send nothing more. */
    function draw() {
      try {
        read.call(xhr);
      } catch (error) {
        xhr.isUndrawn = true;
        xhr.onabort();
        throw error;
      }
    }

    xhr.onload = function () {
      if (xiqiao.isOurs(xhr)) (xhr.status === 401 ? xiqiao.whenHandsRest : xiqiao.whenWordStands)(draw);
      else xhr.onerror();
    };
  });
})();

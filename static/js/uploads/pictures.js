/* Checks the format of photographs and scales them down before upload. */
(function () {
  'use strict';

  var xiqiao = window.xiqiao;
  /* The server scales photographs to its own limits: LONGEST_SIDE and LONG_RATIO in files/settings.py. */
  var LONGEST = 2400;
  var LONG_RATIO = 2.5;
  var QUALITY = 0.85;
  var SMALL_ENOUGH = 600 * 1024;
  /* The types that the server accepts. A phone that is asked for these usually converts its own format (HEIC), but not
     always. */
  var TAKEN = /^image\/(jpeg|png|webp)$/;

  /* The magic bytes of these types. */
  var BEGINNING = /^(?:\xff\xd8\xff|\x89PNG|RIFF[^]{4}WEBP)/;
  var ONLY_PHOTOGRAPHS = '这里只收照片（jpg、png、webp）。苹果手机请在“设置-相机-格式”里选“兼容性最佳”再拍。';

  /* A browser that ignores EXIF orientation would draw pictures sideways. In that case scaling is left to the
     server. */
  function canShrink() {
    return !!(window.CSS && CSS.supports && CSS.supports('image-orientation', 'from-image') &&
      window.HTMLCanvasElement && HTMLCanvasElement.prototype.toBlob);
  }

  function picture(file) {
    return new Promise(function (done, failed) {
      var reader = new FileReader();
      var image = new Image();
      reader.onerror = image.onerror = failed;
      image.onload = function () { done(image); };
      reader.onload = function () { image.src = reader.result; }; /* The Content Security Policy allows data: URLs. */
      reader.readAsDataURL(file);
    });
  }

  /* Resolve with the reason why the server would reject the file, or with ''. This works offline, as soon as the file
     is chosen. Any image that the browser can decode passes, because it is converted before upload. */
  function refusal(file) {
    return new Promise(function (done, failed) {
      var reader = new FileReader();
      reader.onload = function () { done(BEGINNING.test(reader.result)); };
      reader.onerror = failed;
      reader.readAsBinaryString(file.slice(0, 12));
    }).then(function (isTaken) { return isTaken || picture(file); }).then(function () { return ''; }, function () { return ONLY_PHOTOGRAPHS; });
  }

  /* Return the width and height at which the image has no side above `longest`. */
  function fitted(image, longest) {
    var scale = Math.min(1, longest / Math.max(image.naturalWidth, image.naturalHeight));
    return [Math.round(image.naturalWidth * scale), Math.round(image.naturalHeight * scale)];
  }

  /* A long screenshot is limited by its area, so that its text stays legible. */
  function sizeToSend(image, longest) {
    var width = image.naturalWidth;
    var height = image.naturalHeight;
    if (Math.max(width, height) <= LONG_RATIO * Math.min(width, height)) return fitted(image, longest);
    var scale = Math.min(1, LONGEST / Math.sqrt(width * height));
    return [Math.floor(width * scale), Math.floor(height * scale)];
  }

  function drawn(image, size) {
    var canvas = document.createElement('canvas');
    canvas.width = size[0] || 1;
    canvas.height = size[1] || 1;
    var context = canvas.getContext('2d');
    context.fillStyle = '#fff'; /* JPEG has no transparency, and would show black instead. */
    context.fillRect(0, 0, canvas.width, canvas.height);
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
    return canvas;
  }

  /* Resolve with a scaled JPEG, or with the original if that is smaller and of an accepted type. A file that the
     browser cannot decode is sent unchanged, for the server to judge. */
  function shrunk(file, longest, quality) {
    if (!canShrink()) return Promise.resolve(file);
    return picture(file).then(function (image) {
      return new Promise(function (done) { drawn(image, sizeToSend(image, longest)).toBlob(done, 'image/jpeg', quality); });
    }).then(function (blob) {
      return blob && (blob.size < file.size || !TAKEN.test(file.type)) ? blob : file;
    }, function () { return file; });
  }

  xiqiao.pictures = {
    refusal: refusal,
    shrunk: shrunk,
    lighter: lighter,
    /* Resolve with a thumbnail as a data: URL, or with '' if the browser cannot decode the file. */
    small: function (file) {
      return picture(file).then(function (image) { return drawn(image, fitted(image, 96)).toDataURL('image/jpeg', 0.6); }, function () { return ''; });
    }
  };

  function lighter(file) {
    return file.size <= SMALL_ENOUGH && TAKEN.test(file.type) ? Promise.resolve(file) : shrunk(file, LONGEST, QUALITY);
  }

  /* For forms that send photographs together with text: replace the chosen files with smaller ones inside the input. */
  xiqiao.behaviour('smaller-photographs', function (input) {
    var latest = 0;
    var isForDocuments = /application/.test(input.accept);

    function put(files, made) {
      var smaller = new DataTransfer();
      made.forEach(function (blob, at) {
        if (blob) smaller.items.add(blob === files[at] ? blob : new File([blob], files[at].name, { type: blob.type }));
      });
      input.files = smaller.files;
    }

    function taken(file) {
      return isForDocuments ? lighter(file) : refusal(file).then(function (words) {
        if (words) xiqiao.announce('warn', file.name, words);
        return words ? null : lighter(file);
      });
    }

    input.addEventListener('change', function () {
      var files = Array.prototype.slice.call(input.files);
      var turn = ++latest;
      var button = input.form.querySelector('button[type=submit]'); /* The field outlives a refused form. */
      button.disabled = true;
      Promise.all(files.map(taken)).then(function (made) {
        if (turn === latest) put(files, made);
      }).catch(function () { /* An old browser sends the originals. */ }).then(function () {
        if (turn === latest) button.disabled = false;
      });
    });
  });
})();

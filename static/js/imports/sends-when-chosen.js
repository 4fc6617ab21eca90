/* Submits the import form as soon as a file is chosen. */
(function () {
  'use strict';

  window.xiqiao.behaviour('sends-when-chosen', function (input) {
    input.addEventListener('change', function () {
      if (input.files.length) input.form.querySelector('button[type=submit]').click();
    });
  });
})();

/* Grows a textarea with its content, up to about half a screen. */
(function () {
  'use strict';

  var MOST = 14;

  window.xiqiao.behaviour('grows', function (field) {
    var least = field.rows;

    function fit() {
      field.rows = least;
      while (field.scrollHeight > field.clientHeight && field.rows < MOST) field.rows += 2;
    }

    field.addEventListener('input', fit);
    fit();
  });
})();

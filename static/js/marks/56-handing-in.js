/* Disables the submit button while this device has unsent marks for the sheet. When they are saved, the page reloads,
   so that the judge sees them before submitting. */
(function () {
  'use strict';

  var xiqiao = window.xiqiao;

  xiqiao.behaviour('waits-for-marks', function (element) {
    var hasWaited = false;

    function isWaitedFor(record) {
      return String(record.station) === element.getAttribute('data-station') && (record.state === 'waiting' || record.stored);
    }

    xiqiao.queue.listen(function (unsent) {
      var isWaiting = unsent.some(isWaitedFor);
      if (hasWaited && !isWaiting) window.location.assign(window.location.pathname);
      hasWaited = hasWaited || isWaiting;
      element.querySelector('button').disabled = hasWaited;
    });
  });
})();

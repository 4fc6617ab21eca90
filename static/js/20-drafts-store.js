/* IndexedDB store of drafts, with one record per account and form: {key, account, name, title, url, at, values, labels,
   earlier, isEarly}. */
(function () {
  'use strict';

  /* An early draft was typed before the stored one was read, so it must not replace that one. */
  function merge(record, stored) {
    return record && record.isEarly && stored && stored.at < record.at ? Object.assign(record, { earlier: stored }) : record;
  }

  var device = window.xiqiao.deviceStore('xiqiao-drafts', ['drafts'], null, merge);

  window.xiqiao.drafts = {
    key: device.key,
    read: function (name) {
      return device.run('readonly', function (transaction, give) {
        var request = transaction.objectStore('drafts').get(device.key(name));
        request.onsuccess = function () { give(request.result); };
      });
    },
    write: function (record) { return device.write(record.key, record); },
    remove: function (name) { return device.write(device.key(name)); },
    mine: function () { return device.mine('drafts'); },
    time: function (at) {
      var date = new Date(at);
      var minutes = date.getMinutes();
      return (date.getMonth() + 1) + '月' + date.getDate() + '日 ' + date.getHours() + ':' + (minutes < 10 ? '0' : '') + minutes;
    }
  };
})();

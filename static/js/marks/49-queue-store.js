/* A device store of the upload queue, which tells an unreadable store from an empty one. iOS may end WebKit's storage
   process while a page is in the background. The records stay on disk, but only a reloaded page can read them again
   (57-lost-store.js). Until then the store is "lost", and the page works with the records that it read last. */
(() => {
  'use strict';

  const xiqiao = window.xiqiao;

  /* `isUnsent` returns whether a record has yet to reach the server. */
  xiqiao.queueStore = (name, stores, isUnsent) => {
    let lastRead = null;
    let isLost = false;

    /* A flag in localStorage tells a page that cannot even open the store whether anything waits in it. */
    const withFlag = act => {
      try {
        return act(window.localStorage, `${name}/unsent/${xiqiao.account()}`);
      } catch (error) {
        return null;
      }
    };

    const remember = records => {
      lastRead = records;
      isLost = false;
      withFlag((storage, flag) => (records.some(isUnsent) ? storage.setItem(flag, '1') : storage.removeItem(flag)));
    };

    const lose = () => {
      if (isLost || !(lastRead || withFlag((storage, flag) => storage.getItem(flag)))) return;
      isLost = true;
      document.dispatchEvent(new CustomEvent('xiqiao:store-lost'));
    };

    const device = xiqiao.deviceStore(name, stores, lose);

    return {
      ...device,
      /* Resolve with the account's records or, if the store is lost, with those that were read last. */
      read: () => device.mine(stores[0]).then(remember, lose).then(() => [...(lastRead || [])]),
      /* Resolve with whether anybody but this account has unsent records. If the store is unreadable, the flags tell. */
      hasUnsentOfOthers: account => device.run('readonly', (transaction, give) => {
        const request = transaction.objectStore(stores[0]).getAll();
        request.onsuccess = () => give(request.result.some(record => !record.key.startsWith(`${account}/`) && isUnsent(record)));
      }).catch(() => withFlag(storage => Object.keys(storage).some(flag => flag.startsWith(`${name}/unsent/`) && !flag.endsWith(`/${account}`)))),
      /* Return at once whether the account had unsent records when the store was last read. */
      hadUnsent: () => Boolean(withFlag((storage, flag) => storage.getItem(flag))),
      lastRead: key => (lastRead || []).find(record => record.key === key),
      /* Write a record of a lost store, or delete it if `record` is missing, as soon as a page can open the store. */
      writeLater: (key, record) => {
        if (!isLost) return;
        if (lastRead && !record) lastRead = lastRead.filter(other => other.key !== key);
        device.leaveNote(key, record);
      },
      isLost: () => isLost,
      wasRead: () => lastRead !== null
    };
  };
})();

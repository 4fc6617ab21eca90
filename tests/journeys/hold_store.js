/* Holds back the opening of each IndexedDB until the test calls `releaseStore()`. */
(() => {
  const released = new Promise(resolve => { window.releaseStore = resolve; });
  Object.defineProperty(window.IDBOpenDBRequest.prototype, 'onsuccess', {
    set(handler) { this.addEventListener('success', event => released.then(() => handler(event))); }
  });
})();

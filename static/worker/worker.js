/* A service worker that only removes its predecessor, which served cached score sheets offline. It deletes the old
   caches and unregisters itself. Today the HTTP cache holds one page with all sheets (static/js/day). */
(function () {
  'use strict';

  self.addEventListener('install', function () { self.skipWaiting(); });
  self.addEventListener('activate', function (event) {
    event.waitUntil(self.caches.keys().then(function (names) {
      return Promise.all(names.map(function (name) { return self.caches.delete(name); }));
    }).then(function () { return self.registration.unregister(); }));
  });
})();

/* Values that the next page of this browser tab needs. Without sessionStorage, that page gets none. */
(() => {
  'use strict';

  window.xiqiao.tabStore = {
    read(name) {
      try {
        return JSON.parse(window.sessionStorage.getItem(name));
      } catch (error) {
        return null;
      }
    },
    write(name, value) {
      try {
        if (value === null) window.sessionStorage.removeItem(name);
        else window.sessionStorage.setItem(name, JSON.stringify(value));
      } catch (error) {
        /* The storage is switched off or full. */
      }
    },
    take(name) {
      const value = this.read(name);
      this.write(name, null);
      return value;
    },
  };
})();

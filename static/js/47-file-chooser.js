/* Keeps chosen files from vanishing with their field or page. No field takes a choice while a response that may replace
   it is on its way, and the next page names the files that this one could not finish. */
(() => {
  'use strict';

  const { xiqiao } = window;
  const uploads = [];
  const reason = xiqiao.make('p', { class: 'field-error', role: 'alert' }, ['上一步还在发送，请稍后再选文件。']);

  /* A field has `data-preparing` between a choice and the press that its script makes. */
  const mustWait = () => xiqiao.turns.presses().length > 0 || xiqiao.isLeaving() || Boolean(document.querySelector('[data-preparing]'));

  ['click', 'drop'].forEach((name) => window.addEventListener(name, (event) => {
    if (event.target.type !== 'file') return;
    reason.remove();
    if (!mustWait()) return;
    event.preventDefault();
    (event.target.closest('label') || event.target).parentElement.appendChild(reason);
  }, true));

  ['xiqiao:turn', 'xiqiao:leaving'].forEach((name) => document.addEventListener(name, () => {
    if (!mustWait()) reason.remove();
  }));

  xiqiao.uploads = {
    /* Register a function that returns the names of the files that an upload has yet to store. */
    watch: (names) => uploads.push(names),
    unfinished: () => [].concat(...uploads.map((names) => names())),
  };

  /* Phones leave a page without asking. */
  window.addEventListener('pagehide', () => {
    const names = xiqiao.uploads.unfinished();
    if (names.length) xiqiao.tabStore.write('uploads', { account: xiqiao.account(), names });
  });

  const left = xiqiao.tabStore.take('uploads');
  const notices = document.getElementById('notices');
  if (left && left.account === xiqiao.account() && notices) {
    notices.appendChild(xiqiao.notice('warn', '离开页面时还没有传完', `${left.names.join('、')}。请核对，缺的重新选。`));
  }
})();

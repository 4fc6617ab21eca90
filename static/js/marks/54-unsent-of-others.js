/* Shows the warning that this phone holds unsent records of another slip or account. Only their owner can send them. */
window.xiqiao.behaviour('unsent-of-others', warning => {
  'use strict';

  const xiqiao = window.xiqiao;
  const RECHECK_MILLISECONDS = 2000;
  const owner = warning.getAttribute('data-owner');

  const check = async () => {
    const stores = [xiqiao.marks, xiqiao.photographs, xiqiao.submissions];
    const found = await Promise.all(stores.map(store => store.device.hasUnsentOfOthers(owner)));
    warning.hidden = !found.some(Boolean);
    /* On the page of a slip the previous judge may still be signed in, and their queue is being sent. */
    if (!warning.hidden && xiqiao.account() && xiqiao.account() !== owner) window.setTimeout(check, RECHECK_MILLISECONDS);
  };
  check();
});

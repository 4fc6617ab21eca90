/* Takes a judge's slip out of the tab's history. After her sign-out, Back would lead to it, and so to her sheets. The
   URL stays until 开始评分 has succeeded: she may have to reload it, or pass it from WeChat to a browser. If she has
   scanned it again while signed in, it also goes when she presses 退出 on its page. */
window.xiqiao.behaviour('opens-slip', element => {
  'use strict';

  const dropUrl = () => window.history.replaceState(null, '', `${window.xiqiao.root}/sheets`);

  element.addEventListener('htmx:beforeOnLoad', ({ detail }) => {
    if (detail.xhr.getResponseHeader('HX-Redirect')) dropUrl();
  });
  if (element.hasAttribute('data-own')) document.querySelector('a.leave').addEventListener('click', dropUrl);
});

/* Takes a judge's slip out of the tab's history. After her sign-out, Back would lead to it, and so to her sheets. The
   address stays until 开始评分 has succeeded: she may have to reload it, or pass it from WeChat to a browser. */
window.xiqiao.behaviour('opens-slip', element => element.addEventListener('htmx:beforeOnLoad', ({ detail }) => {
  if (detail.xhr.getResponseHeader('HX-Redirect')) window.history.replaceState(null, '', `${window.xiqiao.root}/sheets`);
}));

/* Scrolls a row of tabs that is wider than the screen just far enough to show the present tab and a part of the next. */
window.xiqiao.behaviour('shows-present-tab', (row) => {
  const tab = row.querySelector('[aria-current]');
  if (!tab) return;
  const box = tab.getBoundingClientRect();
  row.scrollLeft += Math.max(0, box.right + box.width / 2 - row.getBoundingClientRect().right);
});

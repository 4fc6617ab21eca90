/* Removes the effect of a pasted column when its choice changes, since the new one may come late or not at all. */
window.xiqiao.behaviour('clears-effect', (columns) => {
  columns.addEventListener('change', (event) => {
    const effect = document.getElementById(event.target.getAttribute('aria-describedby'));
    if (effect) effect.textContent = '正在计算，没有显示的请点“重新核对”。';
  });
});

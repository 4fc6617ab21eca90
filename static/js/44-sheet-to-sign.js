/* On the page of a sheet for signing, 打印 is the main button until the sheet is printed, and the signature's afterwards.
   A link to #print opens the print dialog once, if the server allows it with `data-prints-at-once`. */
window.xiqiao.behaviour('sheet-to-sign', (panel) => {
  const printButton = document.querySelector('[data-behaviour="print"]');
  const showNextStep = (isPrinted) => {
    printButton.classList.toggle('primary', !isPrinted);
    panel.querySelector('.buttons .button').classList.toggle('primary', isPrinted);
  };
  showNextStep(false);
  printButton.addEventListener('click', () => showNextStep(true));

  if (window.location.hash !== '#print') return;
  window.history.replaceState(window.history.state, '', window.location.pathname + window.location.search);
  if (panel.hasAttribute('data-prints-at-once')) window.addEventListener('load', () => printButton.click());
});

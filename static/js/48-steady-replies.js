/* Keeps the reply buttons in their places. Messages above them go with a reply, but leave their room behind. */
(() => {
  'use strict';

  /* Listen in the capture phase, since 32-notices.js empties #notices at the same event. */
  document.addEventListener('htmx:beforeRequest', (event) => {
    if (event.detail.requestConfig.verb !== 'post' || !event.detail.target.matches('.answer')) return;
    const notices = document.getElementById('notices');
    const main = document.getElementById('main');
    const heading = main.querySelector('h1');
    const top = heading.getBoundingClientRect().top;
    notices.textContent = '';
    const lost = top - heading.getBoundingClientRect().top;
    if (lost > 0) notices.style.paddingBottom = `${lost + (parseFloat(notices.style.paddingBottom) || 0)}px`;
    main.querySelectorAll('#reply .summary').forEach((summary) => { summary.style.visibility = 'hidden'; });
  }, true);

  /* The confirmation takes the focus from the pressed button. With autofocus, it would scroll near the screen's edge. */
  document.addEventListener('htmx:afterSettle', (event) => {
    const confirmation = event.target.matches('.answer') && event.target.querySelector('.replied[tabindex]');
    if (confirmation) confirmation.focus({ preventScroll: true });
  });
})();

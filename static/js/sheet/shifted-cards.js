/* News from the server can shift the cards of a score sheet while the judge is aiming at one. The sheet keeps her place,
   and cards that have moved all the same ignore presses for a moment. */
(() => {
  'use strict';

  const xiqiao = window.xiqiao;
  /* Milliseconds. She does not expect the shift, so this is longer than the guard in score-moves.js. */
  const GUARD = 1000;
  const NOTE = 2000;
  /* Pixels. */
  const SLIGHT = 6;

  let shifts = [];
  let mouse = null;
  let press = null;

  /* Ignore the presses on the cards in `element` that were aimed before now. */
  const guard = element => { shifts.push({ element, mouse, at: window.performance.now() }); };

  const topOf = card => card.querySelector('.scale, .figures').getBoundingClientRect().top;
  const shownCards = root => xiqiao.scoreCard.all(root, '[data-card]').filter(card => card.offsetParent);

  /* Run `change`, which may shift the cards in `root`. The card in use stays in place, or else the first in sight. */
  const keepPlace = (root, change) => {
    const tops = new Map(shownCards(root).map(card => [card, topOf(card)]));
    change();
    const cards = shownCards(root);
    const distance = card => topOf(card) - tops.get(card);
    const hasMoved = card => !tops.has(card) || Math.abs(distance(card)) > SLIGHT;
    const inSight = cards.filter(card => tops.get(card) > 0 && tops.get(card) < window.innerHeight);
    const anchor = inSight.find(card => card.contains(document.activeElement)) || inSight[0];
    if (anchor && hasMoved(anchor)) window.scrollBy(0, distance(anchor));
    cards.filter(hasMoved).forEach(guard);
  };

  /* A mouse that has moved since the shift has been aimed again. */
  const isAimedBefore = shift => press.pointerType !== 'mouse' ||
    Boolean(shift.mouse && Math.hypot(press.clientX - shift.mouse.clientX, press.clientY - shift.mouse.clientY) <= SLIGHT);

  const sayIgnored = () => {
    const note = xiqiao.make('span', { class: 'card-state ignored-tap', role: 'alert' }, ['评分表刚有变动，这一下没有记上，请再点一次']);
    document.getElementById('main').appendChild(note);
    window.setTimeout(() => note.remove(), NOTE);
  };

  window.addEventListener('mousemove', event => { mouse = event; }, { passive: true });

  window.addEventListener('pointerdown', event => {
    press = event;
    shifts = shifts.filter(shift => event.timeStamp - shift.at < GUARD); // A busy phone handles the event late.
  }, true);

  /* `mousedown` would put the cursor into the field of another indicator. A click without `detail` comes from a key. */
  ['mousedown', 'click'].forEach(name => window.addEventListener(name, event => {
    const card = press && event.detail && event.target.closest('[data-card]');
    if (!card || !shifts.some(shift => shift.element.contains(card) && isAimedBefore(shift))) return;
    event.preventDefault();
    event.stopPropagation();
    if (name === 'click') sayIgnored();
  }, true));

  xiqiao.shiftedCards = { guard, keepPlace };
})();

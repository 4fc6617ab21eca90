/* Ignores the second half of a double click or double tap in two cases: it would switch back what the first half
   switched, or it meets a control that has taken the place of the pressed one, on the next page too.
   Other capturing listeners on `document` still get an ignored click, and must check `defaultPrevented`. */
(() => {
  'use strict';

  const { tabStore } = window.xiqiao;
  const TOGGLES = 'summary, [type=checkbox], .phrases button';
  /* Each press on a month's arrow renders that arrow anew. */
  const GUARDED = `${TOGGLES}, [type=radio], button:not(.turn-to)`;
  /* Milliseconds from the last press that counted. Seeing a wrong tick takes less time than reading a new button. */
  const SWITCHED = 400;
  const REPLACED = 600;
  /* Pixels. */
  const FINGER = 24;
  const SHARED_BORDER = 1;
  let down = null;
  let lastControl = null;

  const covers = ({ left, right, top, bottom }, { x, y }) => Math.min(x - left, right - x, y - top, bottom - y) > SHARED_BORDER;

  /* An autosave may have rendered the same checkbox anew. */
  const isLastControl = (control) => control === lastControl ||
    Boolean(lastControl && control.matches('[type=checkbox][id]') && control.id === lastControl.id);

  const isSecondHalf = (control, press, last) => {
    if (!last || Math.hypot(press.x - last.x, press.y - last.y) >= FINGER) return false;
    const pause = Math.abs(press.at - last.at);
    if (isLastControl(control)) return pause < SWITCHED && control.matches(TOGGLES);
    return pause < REPLACED && control.matches(GUARDED) && (covers(last.box, press) || covers(press.box, last));
  };

  /* A busy phone handles events late, so this takes the time of the touch itself. */
  window.addEventListener('pointerdown', ({ pointerType, timeStamp }) => {
    down = { isMouse: pointerType === 'mouse', at: Date.now() - window.performance.now() + timeStamp };
  }, true);

  /* After scrolling with the wheel or a finger, the user has aimed again. */
  ['wheel', 'pointercancel'].forEach((name) => window.addEventListener(name, () => tabStore.write('press', null), { passive: true }));

  document.addEventListener('click', (event) => {
    const pointer = down;
    down = null; /* A label fires a second click. */
    const target = pointer && event.detail && event.target.closest('a, button, label, summary, input');
    if (!target) return;
    const control = target.control || target;
    const { left, right, top, bottom } = target.getBoundingClientRect();
    const press = { x: event.clientX, y: event.clientY, at: pointer.at, box: { left, right, top, bottom } };
    const isSingleClick = pointer.isMouse && event.detail === 1;
    if (!isSingleClick && isSecondHalf(control, press, tabStore.read('press'))) {
      event.preventDefault();
      event.stopPropagation();
      return;
    }
    tabStore.write('press', press);
    lastControl = control;
  }, true);
})();

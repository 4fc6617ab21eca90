/* The rule for a slow network: a page sends one request at a time, in the order of the taps, and renders each response
   before it sends the next request. So the last tap is stored last and rendered last. Presses (37-presses.js),
   autosaves and uploads all take their turn here. */
(() => {
  'use strict';

  const { xiqiao } = window;
  let waiting = [];
  let current = null;
  let indicator = null;

  /* Return the presses that have no response yet, the oldest first. */
  const presses = () => [current, ...waiting].filter((turn) => turn && turn.press).map((turn) => turn.press);

  const changed = () => {
    if (indicator && !current && !waiting.length) {
      indicator.end();
      indicator = null;
    }
    if (current && !indicator) indicator = xiqiao.indicator();
    const [press] = presses();
    if (indicator) indicator.say(!press ? '' : press.isWrite ? '正在发送…' : '正在打开…');
    document.dispatchEvent(new CustomEvent('xiqiao:turn'));
  };

  const next = () => {
    const turn = current ? null : waiting.shift();
    if (turn) {
      current = turn;
      const result = new Promise((resolve) => resolve(turn.job()));
      const end = () => {
        turn.press = null;
        xiqiao.progressed();
        changed();
        /* The forms of a response start to work when htmx has settled it. */
        window.setTimeout(() => {
          current = null;
          next();
        }, window.htmx.config.defaultSettleDelay);
      };
      result.then(end, end);
      turn.resolve(result);
    }
    changed();
  };

  /* Run `job` after all earlier ones, and hold back later ones until its promise settles. Pass the `press` that waits
     for it, if the user does. */
  xiqiao.inTurn = (job, press = null) => new Promise((resolve) => {
    waiting.push({ job, press, resolve });
    next();
  });

  xiqiao.turns = {
    presses,
    waitingPresses: () => waiting.map((turn) => turn.press).filter(Boolean),
    /* Take these waiting presses out of the queue. */
    cancel(cancelled) {
      waiting = waiting.filter((turn) => !cancelled.includes(turn.press));
    },
  };
})();

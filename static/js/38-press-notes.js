/* Notes about presses that got no response or were never sent, and about changes that came too late for their press. A
   note stands at its place until the user presses something there or reloads. It outlasts other responses, and a
   redirect that one of them causes. */
(() => {
  'use strict';

  const { xiqiao } = window;
  const { places, tabStore } = xiqiao;
  const TEXTS = {
    unknown: (name) => ['网络不通', `“${name}”没有收到回音，不知道办成了没有。请稍后再按一次，或者刷新页面查看。`],
    unsent: (name) => ['还没有办', `“${name}”没有发出去，请再按一次。`],
    late: (text) => ['后来的改动没有保存', `按了按钮以后又改动的内容${text && `（${text}）`}没有存上，请核对。`],
  };
  let notes = [];

  const boxOf = ({ kind, name }) => {
    const box = xiqiao.notice(kind === 'late' ? 'warn' : 'bad', ...TEXTS[kind](name));
    box.classList.add('press-note');
    box.setAttribute('role', 'alert');
    return box;
  };

  const keyFieldOf = (control) => control.querySelector('[name=form_key]');

  const showOnTop = (box) => document.getElementById('notices').appendChild(box);

  /* A note follows the buttons, so that they stay where they are. Return false if the page has no such place. A form
     that was rendered anew gets the key of the press back, so that the server recognises a repetition. */
  const show = (note) => {
    const place = places.placeOf(note.where);
    const control = places.find(note.where);
    const buttons = control && control.closest('.buttons');
    if (!place || place.matches('main')) return false;
    if (note.key && control && keyFieldOf(control)) keyFieldOf(control).value = note.key;
    if (buttons || place.matches('form, a')) (buttons || place).after(note.box);
    else place.appendChild(note.box);
    return true;
  };

  const remove = (isOver) => {
    notes.filter(isOver).forEach((note) => note.box.remove());
    notes = notes.filter((note) => !isOver(note));
  };

  const put = (note) => {
    note.box = boxOf(note);
    if (show(note)) notes.push(note);
    else showOnTop(note.box);
    return note.box;
  };

  xiqiao.notes = {
    add: ({ name, where, control, values }, kind) => put({
      kind, name, where, control, key: kind === 'unknown' && values.form_key,
    }).scrollIntoView({ block: 'nearest' }),
    /* `text` is what was typed, if the page no longer shows it. */
    addLate: (where, text) => put({ kind: 'late', name: text, where }),
    /* Remove the notes that this press settles: it repeats theirs, or gives another answer to the same question. */
    removeAt: (press) => {
      const place = places.placeOf(press.where);
      const isSettled = ({ where, box }) => {
        const other = places.placeOf(where) || box;
        if (where.isInList && where.label !== press.where.label) return false; /* Each row is a question of its own. */
        return where.address === press.where.address && Boolean(place) && (place.contains(other) || other.contains(place));
      };
      /* After another answer, the first button gives a new answer and does not repeat its old one. */
      notes.filter((note) => isSettled(note) && !note.where.hasFields).map((note) => places.find(note.where))
        .filter((control) => control && control !== xiqiao.presses.controlOf(press) && control.parentNode === press.control.parentNode)
        .forEach(xiqiao.renewKey);
      remove(isSettled);
    },
  };

  document.addEventListener('htmx:afterSwap', () => {
    const removed = notes.filter((note) => !document.body.contains(note.box));
    remove((note) => removed.includes(note));
    removed.filter((note) => !note.where.ids.includes('dialog')).forEach(put);
  });

  /* An autosaving form repeats its press by itself. */
  document.addEventListener('htmx:afterRequest', ({ detail }) => {
    if (xiqiao.statusOf(detail.xhr) && detail.xhr.status < 400) remove((note) => note.control === detail.requestConfig.elt);
  });

  /* The page of a redirect also gets the refusal or warning in a later response, which the user has had no time to read. */
  window.addEventListener('pagehide', () => {
    const unsent = xiqiao.turns.waitingPresses().filter((press) => press.isWrite).map((press) => ({ ...press, kind: 'unsent' }));
    const kept = [...(xiqiao.isLeaving() ? notes.filter((note) => xiqiao.redirection() || note.kind === 'unsent') : []), ...unsent];
    const boxes = xiqiao.redirection() ? document.querySelectorAll('#notices .bad, #notices .warn') : [];
    const refusals = Array.from(boxes, (box) => ({ kind: box.matches('.bad') ? 'bad' : 'warn', text: box.textContent.trim() }));
    if (!kept.length && !refusals.length) return;
    tabStore.write('notes', {
      path: window.location.pathname, account: xiqiao.account(), refusals, notes: kept.map(({ kind, name, where, key }) => ({ kind, name, where, key })),
    });
  });

  const left = tabStore.take('notes');
  if (left && left.account === xiqiao.account() && document.getElementById('notices')) {
    left.refusals.forEach(({ kind, text }) => showOnTop(xiqiao.notice(kind, '', text)));
    left.notes.forEach((note) => (left.path === window.location.pathname ? put(note) : showOnTop(boxOf(note))));
  }
})();

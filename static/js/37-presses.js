/* Gives each press that htmx sends its turn (36-turns.js). Forms need no attribute for this.
   - A press sends what its form showed at the tap, even if an earlier response has replaced that form.
   - A form takes one press at a time, and none takes any while the next page loads. Its buttons show that they wait.
   - A press that gets no response, or that is not sent, leaves a note at its place (38-press-notes.js).
   - After a refusal the waiting presses are not sent, since their responses would hide it.
   - A redirect is followed after the last press.
   - A poll, or a preview in a pressed form, is not sent meanwhile: it would take the messages of the next page. */
(() => {
  'use strict';

  const { xiqiao } = window;
  const { places, turns } = xiqiao;
  const SAVER = '[data-behaviour~="saves-itself"]';
  let sending = null;
  let redirect = null;

  const controlOf = (press) => (document.body.contains(press.control) ? press.control : places.find(press.where));

  /* Describe a tap on this form or link. `button` gives it its name in a note. */
  const pressOf = (control, button, isWrite) => ({
    control, isWrite, where: places.describe(control), name: (button || control).innerText.trim().split('\n')[0].slice(0, 20),
  });

  const cancel = (presses) => {
    turns.cancel(presses);
    presses.forEach((press) => xiqiao.notes.add(press, 'unsent'));
  };

  /* htmx sends only from an element of the page, so an empty copy stands in for a control that is gone. */
  const standInFor = (press) => {
    const place = places.placeOf(press.where) || document.getElementById('main');
    const standIn = press.control.cloneNode(false);
    ['id', 'data-behaviour', 'hx-disabled-elt'].forEach((name) => standIn.removeAttribute(name));
    standIn.hidden = true;
    return place.insertAdjacentElement(place.matches('form, a') ? 'afterend' : 'beforeend', standIn);
  };

  const finish = (press, xhr) => {
    const status = xhr ? xiqiao.statusOf(xhr) : 0;
    if (!xhr) xiqiao.notes.add(press, 'unsent');
    else if (!status && press.isWrite) xiqiao.notes.add(press, 'unknown');
    if (status >= 400) cancel(turns.waitingPresses());
    else if (!status && press.isWrite) cancel(turns.waitingPresses().filter((later) => later.needsAllSaved));
  };

  const send = (press, { verb, path, issueRequest }) => new Promise((resolve) => {
    const source = (press.control.matches(SAVER) && controlOf(press)) ||
      (document.body.contains(press.control) ? press.control : standInFor(press));
    /* The events of a replaced element no longer reach the document, so listen on the element. */
    const end = (event) => {
      if (event && event.detail.xhr !== press.xhr) return;
      source.removeEventListener('htmx:afterRequest', end);
      sending = null;
      resolve(source);
      finish(press, press.xhr);
    };
    source.addEventListener('htmx:afterRequest', end);
    sending = Object.assign(press, { source, path });
    xiqiao.notes.removeAt(press);
    if (source === press.control) issueRequest();
    else window.htmx.ajax(verb, path, { source, event: press.event }).catch(() => {});
    if (!press.xhr) end();
  }).then((source) => source.hidden && source !== press.control && source.remove());

  /* A search or filter, of which only the last request counts (hx-sync="…:replace"), takes no turn. */
  document.addEventListener('htmx:confirm', (event) => {
    const { elt, verb, triggeringEvent } = event.detail;
    if (!triggeringEvent || !/^(click|submit)$/.test(triggeringEvent.type) || elt.closest('[hx-sync$=":replace"]')) {
      const isOvertaken = sending && (!triggeringEvent || sending.source.contains(elt));
      if ((isOvertaken || xiqiao.redirection()) && !elt.matches(SAVER)) event.preventDefault();
      return;
    }
    if (sending && sending.event === triggeringEvent) return;
    event.preventDefault();
    const button = [triggeringEvent.submitter, elt.querySelector('[type=submit]:focus'), ...elt.querySelectorAll('[type=submit]')]
      .find((candidate) => candidate && candidate.matches('.button, .offer'));
    const press = Object.assign(pressOf(elt, button, verb !== 'get'), {
      event: triggeringEvent, values: window.htmx.values(elt, verb), shown: xiqiao.typing.valuesOf(elt),
    });
    xiqiao.inTurn(() => send(press, event.detail), press);
  });

  /* An autosaving form sends its present fields and version. Only its button is that of the tap. */
  window.addEventListener('htmx:configRequest', ({ detail }) => {
    if (!sending || sending.event !== detail.triggeringEvent) return;
    detail.path = sending.path;
    if (!sending.source.matches(SAVER)) {
      detail.parameters = sending.values;
      return;
    }
    sending.shown = xiqiao.typing.valuesOf(sending.source);
    sending.control.querySelectorAll('[type=submit][name]').forEach(({ name }) => {
      if (sending.values[name] === undefined) delete detail.parameters[name];
      else detail.parameters[name] = sending.values[name];
    });
  }, true);

  document.addEventListener('htmx:beforeSend', ({ detail: { xhr, requestConfig } }) => {
    if (!sending || sending.event !== requestConfig.triggeringEvent) return;
    sending.xhr = xhr;
    if (!sending.source.matches(SAVER)) xiqiao.endsInSilence(xhr);
  });

  /* A poll or a search must not replace a form whose press is under way. The press brings a newer state anyway. */
  document.addEventListener('htmx:beforeSwap', ({ detail }) => {
    if (!sending) return;
    if (sending.xhr !== detail.xhr && detail.target.contains(sending.source)) detail.shouldSwap = false;
    /* A whole page shows the result of the earlier presses too. */
    if (sending.xhr === detail.xhr && detail.target.id === 'main' && detail.shouldSwap) redirect = null;
  });

  /* An autosave is redirected too, if it repeats a press whose response was lost. */
  document.addEventListener('htmx:beforeOnLoad', (event) => {
    const { xhr, requestConfig: { elt } } = event.detail;
    const isPress = Boolean(sending) && sending.xhr === xhr;
    const path = xhr.getResponseHeader('HX-Redirect');
    const isRefresh = xhr.getResponseHeader('HX-Refresh') === 'true';
    if (!(path || isRefresh) || !(isPress || elt.matches(SAVER))) return;
    event.preventDefault();
    redirect = { press: isPress ? sending : pressOf(elt, null, true), url: new URL(path || '', window.location.href), isRefresh };
  });

  const follow = ({ press, url, isRefresh }) => {
    const { location } = window;
    const isSamePath = url.pathname === location.pathname;
    const onlyScrolls = !isRefresh && url.hash && isSamePath && url.search === location.search;
    if (!onlyScrolls) xiqiao.leave(press.control, { isSamePath, form: controlOf(press) });
    location.href = url.href;
    if (isRefresh && url.hash) location.reload();
  };

  const showWaiting = () => {
    const controls = xiqiao.isLeaving() ? Array.from(document.querySelectorAll('form[hx-post]')) :
      [...turns.presses(), ...(redirect ? [redirect.press] : [])].filter((press) => !press.isReleased).map(controlOf).filter(Boolean);
    [...document.querySelectorAll('[data-pending]'), ...controls].forEach((control) => {
      const isPending = controls.includes(control);
      control.toggleAttribute('data-pending', isPending);
      control.querySelectorAll('[type=submit]').forEach((button) => {
        if (isPending) button.setAttribute('aria-disabled', 'true');
        else button.removeAttribute('aria-disabled');
      });
    });
  };

  const update = () => {
    if (redirect && !turns.presses().length && !xiqiao.isLeaving()) {
      const last = redirect;
      redirect = null;
      follow(last);
    }
    showWaiting();
  };

  document.addEventListener('xiqiao:turn', update);
  document.addEventListener('htmx:afterRequest', update);
  document.addEventListener('htmx:afterSettle', showWaiting);
  document.addEventListener('xiqiao:leaving', () => {
    if (xiqiao.isLeaving()) {
      cancel(turns.waitingPresses().filter((press) => press.isWrite));
      turns.cancel(turns.waitingPresses());
    }
    update();
  });

  const ignore = (event) => {
    event.preventDefault();
    event.stopImmediatePropagation();
  };
  window.addEventListener('click', (event) => {
    if (!event.target.closest) return;
    if (event.target.closest('[data-pending] [type=submit], a[data-pending]')) ignore(event);
    /* Until htmx has settled a response, its forms would be submitted past the queue. */
    else if (event.target.closest('.htmx-added form')) window.htmx.process(event.target.closest('form'));
  }, true);
  window.addEventListener('submit', (event) => {
    if (event.target.hasAttribute('data-pending')) ignore(event);
  }, true);

  window.addEventListener('beforeunload', (event) => {
    if (!turns.waitingPresses().some((press) => press.isWrite)) return;
    event.preventDefault();
    event.returnValue = '';
  });

  xiqiao.presses = {
    of: pressOf,
    controlOf,
    /* Let the control of a press that has its turn take a click again. */
    release: (press) => {
      press.isReleased = true;
      showWaiting();
    },
    cancelWaiting: () => cancel(turns.waitingPresses()),
    /* Return the press whose request this is, or null. */
    sentBy: (xhr) => (sending && sending.xhr === xhr ? sending : null),
  };
})();

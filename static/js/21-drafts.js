/* Keeps the input of a long form as a draft on this device until the server confirms it. The server sends draft-done
   when the form is finished, and draft-saved when an autosave succeeded and editing goes on. */
(function () {
  'use strict';

  var xiqiao = window.xiqiao;
  var drafts = xiqiao.drafts;
  var keepers = [];
  var hasComplained = false;
  var sent = {}; /* Last values sent, by form name. A rejected form comes back with normalised values. */
  /* Drafts that were restored on this page, by form name: {rest, labels, earlier}. `rest` has the values for which the
     form has no place. They stay in the draft, and are filled in if a response brings their fields. */
  var restored = {};

  function fields(form) {
    return Array.prototype.filter.call(form.elements, function (field) {
      return field.name && !field.disabled && field.tagName !== 'BUTTON' && field.tagName !== 'FIELDSET' &&
        ['hidden', 'password', 'file', 'submit', 'button'].indexOf(field.type) < 0;
    });
  }

  function isTick(field) { return field.type === 'checkbox' || field.type === 'radio'; }

  /* Return a list for each field name: the values in order, or the checked values. */
  function snapshot(form) {
    var values = {};
    fields(form).forEach(function (field) {
      var list = values[field.name] = values[field.name] || [];
      if (!isTick(field)) {
        if (field.multiple) {
          list.push(Array.prototype.filter.call(field.options, function (o) { return o.selected; })
            .map(function (o) { return o.value; }).join('\n'));
        } else {
          list.push(xiqiao.standing(field));
        }
      } else if (field.checked) {
        list.push(field.value);
      }
    });
    return values;
  }

  /* Return the labels of the fields, for the text export at sign-out. */
  function labels(form) {
    var words = {};
    fields(form).forEach(function (field) {
      var group = isTick(field) && field.closest('fieldset');
      var label = group ? group.querySelector('legend') : form.querySelector('label[for="' + field.id + '"]');
      if (label) words[field.name] = label.textContent.replace('（选填）', '').trim();
    });
    return words;
  }

  function restore(form, values) {
    var used = {};
    fields(form).forEach(function (field) {
      var list = values[field.name];
      if (!list) return;
      if (isTick(field)) {
        field.checked = list.indexOf(field.value) >= 0;
      } else {
        used[field.name] = used[field.name] || 0;
        var value = list[used[field.name]++];
        if (value === undefined) return;
        if (field.multiple) {
          Array.prototype.forEach.call(field.options, function (o) { o.selected = value.split('\n').indexOf(o.value) >= 0; });
        } else if (drafts.unplaced.canHold(field, value)) {
          field.value = value;
        }
      }
      field.dispatchEvent(new Event('input', { bubbles: true }));
      field.dispatchEvent(new Event('change', { bubbles: true }));
    });
  }

  /* Serialise values for comparison. Line endings differ between the page and the field, and a rejected form may come
     back with extra empty fields; neither counts as a change. */
  function said(values) {
    var names = Object.keys(values).filter(function (name) { return values[name].some(Boolean); }).sort();
    return JSON.stringify(names.map(function (name) { return [name, values[name]]; })).replace(/\\r\\n/g, '\\n');
  }

  function same(a, b) { return said(a) === said(b); }

  /* `late` has the values that were changed in the form that this one replaces, after that form was sent. */
  function keep(form, late) {
    var name = form.getAttribute('data-draft-key');
    var line = form.querySelector('[data-draft-line]');
    var shown = snapshot(form);
    var waiting = null;
    var isDirty = false;
    var isDone = false;
    var isConfirmed = false;
    var ownSent = null;
    var offered = restored[name] ? restored[name].earlier : null;
    var offer = null;
    var warning = null;
    var isRead = false;
    var hasWritten = false;
    var isShared = drafts.waiting.isShared(name);

    function rest() { return restored[name] ? restored[name].rest : {}; }
    function hasRest() { return Object.keys(rest()).length > 0; }
    function withRest(values) { return drafts.unplaced.merge(fields(form), values, rest()); }

    function say(text) { if (line && line.textContent !== text) line.textContent = text; }

    function fail() {
      if (hasComplained) return;
      hasComplained = true;
      say('本机不能保存草稿');
    }

    /* Delete the draft, because the server has the current values. It has none of those that were not restored. */
    function forget() {
      if (hasRest()) return write();
      say('');
      drafts.remove(name).catch(fail);
    }

    /* While an older draft is still offered for restoring, it is kept in `earlier` of the new record. */
    function save() {
      window.clearTimeout(waiting);
      if (!isDirty || isDone) return;
      isDirty = false;
      if (isConfirmed && same(snapshot(form), shown)) forget();
      else write();
    }

    function write() {
      var title = document.querySelector('h1');
      hasWritten = true;
      drafts.write({
        key: drafts.key(name), account: xiqiao.account(), name: name, title: title ? title.textContent.trim() : name,
        url: window.location.pathname + window.location.search, at: Date.now(), values: withRest(snapshot(form)),
        labels: Object.assign({}, restored[name] && restored[name].labels, labels(form)), earlier: offered, isEarly: !isRead
      }).then(function () { if (!isDone) say('草稿已存在本机'); }, fail);
    }

    function changed() {
      isDirty = true;
      window.clearTimeout(waiting);
      waiting = window.setTimeout(save, 400);
    }

    function closeOffer() {
      xiqiao.remove(offer);
      offer = null;
      say('');
    }

    function saveNow() {
      isDirty = true;
      save();
    }

    /* Fill in values of the restored draft, and keep those that find no place. */
    function fill(values, unplaced) {
      form.setAttribute('data-restoring', '');
      restore(form, values);
      form.removeAttribute('data-restoring');
      restored[name].rest = unplaced;
      saveNow();
    }

    /* Fill in the rest as far as the form has places for it by now, and warn if some of it remains. */
    function placeRest() {
      var isShown = isRead && !isDone && document.body.contains(form) && !form.hasAttribute('data-pending');
      if (isShown && hasRest()) {
        var unplaced = drafts.unplaced.find(fields(form), rest());
        var current = snapshot(form);
        var values = withRest(current);
        Object.keys(values).forEach(function (key) {
          if (String(rest()[key]) === String(unplaced[key]) || String(values[key]) === String(current[key])) delete values[key];
        });
        if (!same(unplaced, rest())) fill(values, unplaced);
      }
      if (!isShown || !hasRest()) {
        xiqiao.remove(warning);
        warning = null;
      } else if (!warning) {
        warning = xiqiao.notice('warn', '草稿有一部分没有恢复', '这一页现在没有对应的栏目或选项，请核对。这部分还在草稿里，可以在“工作台”导出。', [
          xiqiao.button('丢弃这部分', function () {
            fill({}, {});
            placeRest();
          })
        ]);
        warning.setAttribute('role', 'alert');
        form.parentNode.insertBefore(warning, form);
      }
    }

    function makeOffer(record) {
      delete restored[name];
      var next = isShared ? drafts.waiting.behind(record) : null;
      offered = { at: record.at, values: record.values, labels: record.labels, earlier: next };
      offer = xiqiao.notice('info', '有一份未提交的草稿（' + drafts.time(record.at) + '）', '还没有提交，只存在这台设备上。', [
        xiqiao.button('恢复', function () {
          var typed = snapshot(form);
          offered = same(typed, shown) ? next : { at: Date.now(), values: typed, labels: labels(form), earlier: next, isReplaced: true };
          closeOffer();
          restored[name] = { rest: {}, labels: record.labels, earlier: offered };
          fill(record.values, drafts.unplaced.find(fields(form), record.values));
          form.dispatchEvent(new CustomEvent('xiqiao:draft-restored'));
          placeRest();
        }),
        xiqiao.button('丢弃', function () {
          closeOffer();
          offered = next;
          if (!next && same(snapshot(form), shown)) {
            drafts.remove(name).catch(fail);
          } else {
            saveNow();
          }
        })
      ]);
      form.parentNode.insertBefore(offer, form);
      for (var fold = form.closest('details'); fold; fold = fold.parentNode.closest('details')) fold.open = true;
      say('有一份未提交的草稿，见表单上方');
    }

    form.addEventListener('input', changed);
    form.addEventListener('change', function (event) {
      if (form.hasAttribute('data-restoring')) return;
      if (/^(radio|select)/.test(event.target.type)) delete rest()[event.target.name]; /* The user has chosen anew. */
      saveNow();
      placeRest();
    });
    form.addEventListener('submit', isShared ? saveNow : save); /* An offered draft must not pass for the sent one. */

    /* An autosave confirms only the values that were sent. Anything typed during the request is still a draft. */
    form.addEventListener('htmx:beforeRequest', function (event) {
      if (event.target !== form) return;
      ownSent = snapshot(form);
      sent[name] = withRest(ownSent);
    });

    function lateValues() {
      if (!ownSent || isDone) return null;
      var values = snapshot(form);
      Object.keys(values).forEach(function (key) {
        if (JSON.stringify(values[key]) === JSON.stringify(ownSent[key])) delete values[key];
      });
      return Object.keys(values).length ? values : null;
    }

    /* A form that the response has drawn anew shows what is stored, though not always as it was sent. */
    function confirmed() {
      if (late && !ownSent) return;
      isConfirmed = true;
      shown = ownSent || shown;
      offered = null;
      if (restored[name]) restored[name].earlier = null;
      closeOffer();
      if (same(snapshot(form), shown)) {
        window.clearTimeout(waiting);
        isDirty = false;
        forget();
      } else {
        changed();
      }
    }

    keepers.push({
      form: form,
      name: name,
      save: save,
      confirmed: confirmed,
      lateValues: lateValues,
      placeRest: placeRest,
      stop: function () { isDone = true; window.clearTimeout(waiting); closeOffer(); placeRest(); }
    });

    function isHere(values) { return same(values, withRest(shown)) || (Boolean(sent[name]) && same(values, sent[name])); }

    function offerIfMissing(record) {
      if (!record || isDone || isConfirmed) return;
      if (late && Object.keys(late).every(function (key) { return key in shown; })) {
        if (record.earlier && !restored[name]) makeOffer(record.earlier);
        restore(form, late);
        return;
      }
      if (record.earlier && !restored[name] && isHere(record.values)) record = record.earlier;
      if (isHere(record.values)) say('草稿已存在本机');
      else makeOffer(record);
    }

    drafts.read(name).then(function (record) {
      offerIfMissing(record);
      isRead = true;
      if (hasWritten && offer) write(); /* Early input was stored without the offered draft. */
      placeRest();
      /* The server has changed fields, as for 全选, and stored nothing. That alone displaces no draft that is on offer. */
      if (form.hasAttribute('data-draft-changed') && (!offer || record.earlier)) saveNow();
    }, fail);
  }

  function saveAll() { keepers.forEach(function (keeper) { keeper.save(); }); }

  /* Save and drop the forms that htmx has replaced, so that they cannot overwrite the draft of the new form later. */
  function forgetReplaced() {
    keepers = keepers.filter(function (keeper) {
      if (document.body.contains(keeper.form)) return true;
      keeper.save();
      keeper.placeRest();
      return false;
    });
  }

  xiqiao.behaviour('draft', function (form) {
    if (!xiqiao.account()) return;
    var replaced = keepers.filter(function (keeper) {
      return keeper.name === form.getAttribute('data-draft-key') && !document.body.contains(keeper.form);
    })[0];
    forgetReplaced();
    keep(form, replaced && replaced.lateValues());
  });

  xiqiao.behaviour('draft-done', function (element) {
    var name = element.getAttribute('data-draft-key');
    keepers.forEach(function (keeper) { if (keeper.name === name) keeper.stop(); });
    delete restored[name];
    drafts.waiting.finish(name).catch(function () {});
  });

  xiqiao.behaviour('draft-saved', function (element) {
    var name = element.getAttribute('data-draft-key');
    keepers.forEach(function (keeper) {
      if (keeper.name === name && document.body.contains(keeper.form)) keeper.confirmed();
    });
  });

  drafts.restOf = function (form) { return (restored[form.getAttribute('data-draft-key')] || { rest: {} }).rest; };

  /* Wait until 37-presses.js has marked the forms that are still pending. */
  ['htmx:afterSettle', 'xiqiao:turn'].forEach(function (name) {
    document.addEventListener(name, function () {
      keepers.forEach(function (keeper) { Promise.resolve().then(keeper.placeRest); });
    });
  });

  window.addEventListener('beforeunload', saveAll);
  window.addEventListener('pagehide', saveAll);
  document.addEventListener('visibilitychange', function () { if (document.hidden) saveAll(); });
})();

/* Finds a form or link again after a response or a reload has rendered it anew. `describe` returns plain data, from
   which `find` returns the same control, and `placeOf` the part of the page to which it belongs. */
(() => {
  'use strict';

  const PER_PAGE = /^(csrf_token|form_key)$/;

  const urlOf = (control) => control.getAttribute('action') || control.getAttribute('href');
  const idOf = (element) => element.getAttribute('id'); /* In a form, a field named "id" hides the property. */
  const fieldsOf = (control) => Array.from(control.elements || [])
    .filter((field) => field.name && !/^(hidden|submit|button|fieldset|file|password)$/.test(field.type));

  /* The hidden values tell forms with one URL apart, and so do the buttons of a form without fields. */
  const labelOf = (control) => Array.from(control.querySelectorAll(fieldsOf(control).length ? '[type=hidden]' : '[name]'))
    .filter((field) => !PER_PAGE.test(field.name)).map((field) => `${field.name}=${field.value}`).join('&');

  const controlsIn = (root, url) => [root, ...root.querySelectorAll('form, a[hx-get]')]
    .filter((control) => url && urlOf(control) === url && !control.hidden);

  const alikeIn = (root, url, hasFields) => controlsIn(root, url)
    .filter((control) => (fieldsOf(control).length > 0) === hasFields);

  /* Return the element that a `closest` target names, or else the nearest one with an id, or else the control itself. */
  const partAround = (control) => {
    const [, selector = '.dialog, [id]:not(main)'] = /^closest (.+)/.exec(control.getAttribute('hx-target')) || [];
    return control.parentElement.closest(selector) || control;
  };

  const describe = (control) => {
    const ids = [];
    for (let part = control.closest('[id]'); part; part = part.parentElement.closest('[id]')) ids.push(idOf(part));
    const url = urlOf(control);
    const hasFields = fieldsOf(control).length > 0;
    const isOnlyOne = hasFields && alikeIn(control.closest('[id]') || document.body, url, true).length === 1;
    const isInList = partAround(control).contains(control.closest('li, tr'));
    return { ids, address: url, hasFields, isOnlyOne, isInList, label: labelOf(control) };
  };

  /* The only form of its kind is found even if its hidden values, such as a version, have changed. */
  const find = ({ ids, address: url, hasFields, isOnlyOne, label }) => {
    const root = ids.length ? document.getElementById(ids[0]) : document.body;
    const alike = root ? alikeIn(root, url, hasFields) : [];
    return (isOnlyOne && alike.length === 1 ? alike[0] : alike.find((control) => labelOf(control) === label)) || null;
  };

  const placeOf = (description) => {
    const root = description.ids.map((id) => document.getElementById(id)).find(Boolean);
    const isOwnRoot = root && idOf(root) === description.ids[0];
    const control = find(description) || (isOwnRoot && controlsIn(root, description.address)[0]);
    return control ? partAround(control) : root || null;
  };

  window.xiqiao.places = { describe, find, placeOf, fieldsOf };
})();

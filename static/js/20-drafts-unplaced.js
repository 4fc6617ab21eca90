/* Finds the values of a draft for which a form has no field or choice. Values are lists by field name, as in
   21-drafts.js: the checked values of ticks, and otherwise one value for each field of that name. */
(() => {
  'use strict';

  const isTick = (field) => Boolean(field) && /^(checkbox|radio)$/.test(field.type);
  const named = (fields, name) => fields.filter((field) => field.name === name);

  const canHold = (field, value) => !field.options || (field.multiple && !value) ||
    value.split('\n').every((part) => Array.from(field.options).some((option) => option.value === part));

  /* Return the values that these fields cannot show. The others leave gaps, so that positions stay valid. */
  const find = (fields, values) => {
    const unplaced = {};
    Object.entries(values).forEach(([name, list]) => {
      const own = named(fields, name);
      const hasPlace = (value, index) => (isTick(own[0]) ? own.some((tick) => tick.value === value) : own[index] && canHold(own[index], value));
      const rest = list.map((value, index) => (!value || hasPlace(value, index) ? '' : value));
      if (rest.some(Boolean)) unplaced[name] = rest;
    });
    return unplaced;
  };

  /* Return the `shown` values of these fields, together with the unplaced ones. */
  const merge = (fields, shown, unplaced) => {
    const values = Object.assign({}, shown);
    Object.entries(unplaced).forEach(([name, rest]) => {
      const [field] = named(fields, name);
      const list = shown[name] || [];
      if (field && field.type === 'checkbox') values[name] = [...new Set([...list, ...rest.filter(Boolean)])];
      else values[name] = rest.map((value, index) => value || list[index] || '').concat(list.slice(rest.length));
    });
    return values;
  };

  window.xiqiao.drafts.unplaced = { canHold, find, merge };
})();

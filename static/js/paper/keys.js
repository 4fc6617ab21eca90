/* Typing a paper sheet without a mouse. Enter leads to the reason of a deduction, or else to the next line. On a line
   with buttons, a button's letter or its position chooses it. Enter itself never gives a mark. */
window.xiqiao.behaviour('paper-keys', form => {
  'use strict';

  const all = (root, selector) => Array.from(root.querySelectorAll(selector));
  const lines = all(form, '.paper-figure, .score-card');
  const save = form.querySelector('button[type=submit]');

  const buttonsOf = line => all(line, '.one-tap input');
  const plain = field => field.value.normalize('NFKC').replace('。', '.').trim();

  const firstField = line =>
    line.querySelector('.one-tap input:checked') || all(line, '[data-other]').find(plain) || line.querySelector('input');

  const focus = field => {
    field.focus();
    if (field.type === 'text') field.select();
  };

  const needsReason = line => {
    const other = all(line, '[data-other]').find(plain);
    const chosen = line.querySelector('.one-tap input:checked');
    if (!/deduct|yesno/.test(line.dataset.kind)) return false;
    if (other || chosen) return parseFloat(other ? plain(other) : chosen.dataset.points) < Number(line.dataset.most);
    return /[1-9]/.test(plain(line.querySelector('[data-entry]')));
  };

  /* Return the next field to fill in on this line, if any. A line that is left blank may have 其他分数. */
  const nextInLine = (field, line) => {
    if (field.matches('[data-reason]')) return null;
    const figures = all(line, '[data-entry][type=text]');
    const nextFigure = figures.includes(field) && figures[figures.indexOf(field) + 1];
    const isBlank = !figures.some(plain) && !line.querySelector('.one-tap input:checked');
    const other = isBlank && field.matches('[data-entry]') && line.querySelector('[data-other]');
    return nextFigure || other || (needsReason(line) && line.querySelector('[data-reason]'));
  };

  /* Only a filled-in total saves at once: a stored copy cannot be typed again, so one Enter too many must not save. */
  const goOn = (field, line) => {
    const nextLine = lines[lines.indexOf(line) + 1];
    if (field.name === 'total' && plain(field)) save.click();
    else focus(nextInLine(field, line) || (nextLine ? firstField(nextLine) : save));
  };

  const choose = (line, key) => {
    const buttons = buttonsOf(line);
    const button = buttons.find(other => other.value.toUpperCase() === key.toUpperCase()) ||
      buttons.find(other => other.nextElementSibling.dataset.key === key);
    if (!button) return;
    button.focus();
    button.click();
  };

  /* Positions are no keys where a tier is itself called by a figure. */
  lines.map(buttonsOf).filter(buttons => !buttons.some(button => /^\d/.test(button.value))).forEach(buttons => {
    buttons.slice(0, 9).forEach((button, index) => { button.nextElementSibling.dataset.key = index + 1; });
  });

  form.addEventListener('keydown', event => {
    const field = event.target;
    const line = lines.find(other => other.contains(field));
    const isInputMethod = event.isComposing || event.keyCode === 229;
    if (event.key === 'Enter' && event.repeat) event.preventDefault();
    if (!line || isInputMethod || event.repeat || event.ctrlKey || event.altKey || event.metaKey) return;
    if (event.key === 'Enter') {
      event.preventDefault();
      goOn(field, line);
    } else if (field.type === 'radio') choose(line, event.key);
  });

  const firstLine = form.querySelector('.refused') || lines[0];
  if (firstLine) focus(firstField(firstLine));
});

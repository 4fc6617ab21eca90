/* The disabled button of the macro `on_enter` keeps Enter from submitting a form. Outside text fields, Chromium skips
   that button and would press the next one. */
document.addEventListener('keydown', (event) => {
  const { key, target } = event;
  if (key !== 'Enter' || !target.form || !target.matches('[type=checkbox], [type=radio]')) return;
  if (target.form.querySelector('input[type=submit][hidden]:disabled')) event.preventDefault();
});

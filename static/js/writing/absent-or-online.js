/* A person is absent or online, so one tick removes the other. It happens first, before the form is counted or saved. */
window.xiqiao.behaviour('absent-or-online', (form) => {
  form.addEventListener('click', ({ target }) => {
    if (!target.matches('.names > :checked')) return;
    const other = document.getElementById(`${target.name === 'online' ? 'm' : 'online'}${target.value}`);
    if (other) other.checked = false;
  });
});

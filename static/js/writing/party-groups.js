/* Shows the choice of 党小组 on 记录会议 only while a kind that groups hold is ticked, or a group is. */
window.xiqiao.behaviour('party-groups', (groups) => {
  const form = groups.closest('form');
  const kindIds = groups.dataset.kinds.split(' ');

  const update = () => {
    const isOfGroups = Array.from(form.querySelectorAll('[name=kinds]:checked')).some((box) => kindIds.includes(box.value));
    groups.hidden = !isOfGroups && !groups.querySelector(':checked, .refused');
  };

  form.addEventListener('change', update);
  form.addEventListener('input', update);
  update();
});

/* Fills day and hours on 记录会议 from an offer, without a request. The hidden fields remember what was filled in, so
   that nothing typed is replaced unasked. Without scripts, `StartForm` does the same. */
window.xiqiao.behaviour('offered-days', (offers) => {
  const fields = offers.closest('form').elements;

  const fill = (field, value) => {
    if (field.value === value) return;
    field.value = value;
    field.dispatchEvent(new Event('input', { bubbles: true }));
  };

  const choose = (value) => {
    const [day, starts = '', ends = ''] = value.split(' ');
    fill(fields.day, day);
    fields.filled_day.value = '';
    if (['', fields.filled_hours.value].includes(`${fields.starts.value} ${fields.ends.value}`.trim())) {
      fill(fields.starts, starts);
      fill(fields.ends, ends);
      fields.filled_hours.value = `${starts} ${ends}`.trim();
    }
  };

  offers.querySelectorAll('button').forEach((button) => {
    button.type = 'button';
    button.addEventListener('click', () => choose(button.value));
  });

  if ('proposal' in offers.dataset && ['', fields.filled_day.value].includes(fields.day.value.trim())) {
    choose(offers.dataset.proposal);
    fields.filled_day.value = fields.day.value;
  }

  /* There is nothing to choose while the fields hold the only day of the text. */
  const begin = offers.closest('#begin');
  const daysOfText = offers.querySelectorAll('button:not(.usual)');
  const update = () => {
    const value = [fields.day, fields.starts, fields.ends].map((field) => field.value).join(' ').trim();
    begin.classList.toggle('follows-text', daysOfText.length === 1 && daysOfText[0].value === value);
  };
  begin.oninput = update; /* This replaces the handler of the previous offers. */
  update();
});

/* Replaces 开始记录 with the question about the pictures as soon as the form has both a text and pictures. Without
   scripts, the server asks after the press. */
window.xiqiao.behaviour('book-question', (question) => {
  const form = question.closest('form');
  const plainStart = form.querySelector('[data-plain-start]');

  const update = () => {
    const hasPictures = 'hasPictures' in question.dataset
      || [...form.elements.file.files].some((file) => file.type.startsWith('image/'));
    const isAsked = hasPictures && form.elements.text.value.trim() !== '';
    question.hidden = !isAsked;
    plainStart.hidden = isAsked;
  };

  form.addEventListener('input', update);
  form.addEventListener('change', update);
  update();
});

/* The Enter key gives no answer, so the server asks again. A replaced page first moves to its heading; act after that. */
window.xiqiao.behaviour('open-book-question', (question) => {
  window.setTimeout(() => {
    question.focus({ preventScroll: true });
    question.scrollIntoView({ block: 'center' });
  });
});

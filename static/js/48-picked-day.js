/* Copies the day that is picked in the month grid into the text field above it. */
document.addEventListener('change', function (event) {
  'use strict';

  var part = event.target.type === 'radio' && event.target.closest('.pick-day');
  var field = part && part.querySelector('input.control');
  if (field) field.value = event.target.value;
}, true);

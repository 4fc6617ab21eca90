/* The recorder's button 其余的都到会. It marks as present everyone who counts and is still unmarked, visibly and with
   an undo button. Without scripts the button saves the sheet that way and leaves the page. */
(function () {
  'use strict';

  var xiqiao = window.xiqiao;

  xiqiao.behaviour('roll-rest', function (button) {
    var form = button.form;
    var line = form.querySelector('[data-rest-line]');
    button.type = 'button';
    button.removeAttribute('name');

    function radios(person) { return Array.prototype.slice.call(person.querySelectorAll('input[type=radio]')); }

    function isMarked(person) { return radios(person).some(function (radio) { return radio.checked; }); }

    /* Fire one `input` event for all people, so that the form autosaves once. */
    function tell(words, more) {
      line.textContent = words;
      if (more) line.appendChild(more);
      form.dispatchEvent(new Event('input', { bubbles: true }));
    }

    button.addEventListener('click', function () {
      var rest = Array.prototype.filter.call(form.querySelectorAll('.person'), function (each) { return !isMarked(each) && !each.hasAttribute('data-apart'); });
      if (!rest.length) {
        line.textContent = '每个人都已登记。';
        return;
      }
      rest.forEach(function (person) { radios(person)[0].checked = true; });
      tell('已把其余 ' + rest.length + ' 人记为到会。', xiqiao.button('撤销', function () {
        rest.forEach(function (person) { radios(person)[0].checked = false; });
        tell('已撤销，这 ' + rest.length + ' 人恢复为未登记。');
        button.focus();
      }));
    });
  });
})();

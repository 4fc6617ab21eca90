/* Keyboard entry for the attendance sheet. 1, 2 and 3 mark a person and move to the next; the up and down arrows change
   the person. An absence needs a reason before the record is final, so after 3 the next digit chooses the reason. No
   click is needed after the page opens: the keys start at the first unmarked person. */
(function () {
  'use strict';

  var ABSENT = 2;

  window.xiqiao.behaviour('roll-keys', function (form) {
    var people = Array.prototype.slice.call(form.querySelectorAll('.person'));
    var keys = window.xiqiao.make('p', { id: 'reason-keys', 'class': 'hint' });
    var hint = form.querySelector('[data-keys]');
    hint.hidden = !window.matchMedia('(hover: hover)').matches;  // a phone has no keys

    function radios(person) { return Array.prototype.slice.call(person.querySelectorAll('input[type=radio]')); }

    function marked(person) { return radios(person).filter(function (radio) { return radio.checked; })[0]; }

    function goTo(person) {
      if (person) (marked(person) || radios(person)[0]).focus();
    }

    function goOn(person) { goTo(people[people.indexOf(person) + 1] || person); }

    function reasonOf(person) { return person.querySelector('select[name$="-absence"]'); }

    function choose(reason, place) {
      reason.selectedIndex = place;
      reason.dispatchEvent(new Event('input', { bubbles: true }));
    }

    function mark(person, chosen) {
      var reason = reasonOf(person);
      radios(person)[chosen].click();
      if (chosen !== ABSENT && reason.selectedIndex > 0) choose(reason, 0);
      if (chosen !== ABSENT || reason.selectedIndex > 0) return goOn(person);
      ask(reason);
    }

    /* Show the digit of each reason above the select, and focus it. */
    function ask(reason) {
      keys.textContent = Array.prototype.slice.call(reason.options, 1).map(function (option, place) {
        return place + 1 + ' ' + option.text;
      }).join('，') + '；回车：以后再写';
      reason.parentNode.insertBefore(keys, reason);
      reason.setAttribute('aria-describedby', keys.id);
      reason.focus();
    }

    function isReason(field) { return field.tagName === 'SELECT' && /-absence$/.test(field.name); }

    function giveReason(event) {
      var place = /^[1-9]$/.test(event.key) ? Number(event.key) : 0;
      if (event.key !== 'Enter' && !(place && place < event.target.options.length)) return;
      event.preventDefault();
      if (place) choose(event.target, place);
      goOn(event.target.closest('.person'));
    }

    document.addEventListener('keydown', function (event) {
      if (!document.body.contains(form) || event.altKey || event.ctrlKey || event.metaKey) return;
      if (form.contains(event.target) && isReason(event.target)) return giveReason(event);
      var isFresh = event.target === document.body;
      if (!isFresh && !(event.target.type === 'radio' && form.contains(event.target))) return;
      var person = isFresh ? people.filter(function (each) { return !marked(each); })[0] : event.target.closest('.person');
      var chosen = ['1', '2', '3'].indexOf(event.key);
      if (person && chosen >= 0) {
        event.preventDefault();
        mark(person, chosen);
      } else if (!isFresh && (event.key === 'ArrowDown' || event.key === 'ArrowUp')) {
        event.preventDefault();
        goTo(people[people.indexOf(person) + (event.key === 'ArrowDown' ? 1 : -1)]);
      }
    });
  });
})();

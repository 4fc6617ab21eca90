/* Shortcut buttons on a score card: steps that raise or lower the value, and stock phrases for the reason. */
(function () {
  'use strict';

  var xiqiao = window.xiqiao;
  var cardOf = xiqiao.scoreCard;

  /* Move to the next multiple of the step, up or down: with a step of 2, − leads from 5 to 4. The calculation is in
     hundredths, so that three times 0.1 gives 0.3. */
  function stepped(value, add) {
    var step = Math.round(Math.abs(add) * 100);
    var steps = Math.round(value * 100) / step;
    return (add > 0 ? Math.floor(steps) + 1 : Math.ceil(steps) - 1) * step / 100;
  }

  /* Return the value that a step starts from. In an empty field, subtracting points starts from full marks; everything
     else starts from zero. */
  function before(card, add) {
    var value = parseFloat(cardOf.entry(card));
    if (!isNaN(value)) return value;
    return add < 0 && /manual|auto/.test(card.getAttribute('data-kind')) ? cardOf.number(card, 'data-most') : 0;
  }

  function tap(card, pressed) {
    var most = card.getAttribute('data-kind') === 'count' ? 9999 : cardOf.number(pressed.parentNode, 'data-highest') || cardOf.number(card, 'data-most');
    var add = cardOf.number(pressed, 'data-add');
    var value = pressed.hasAttribute('data-set') ? cardOf.number(pressed, 'data-set') : stepped(before(card, add), add);
    card.querySelector('[data-entry]').value = cardOf.shown(Math.min(Math.max(value, 0), most));
  }

  /* Add the phrase to the reason, or remove it if it is already there. */
  function phrase(card, text) {
    var field = card.querySelector('[data-reason]');
    var parts = field.value ? field.value.split('、') : [];
    if (parts.indexOf(text) < 0) parts.push(text);
    else parts.splice(parts.indexOf(text), 1);
    field.value = parts.join('、');
  }

  /* Draw the stock phrases of a card, unless it has just these. `changed` is called after each tap. */
  cardOf.drawPhrases = function (card, phrases, changed) {
    var place = card.querySelector('[data-phrases]');
    place.hidden = false;
    if (place.textContent === phrases.join('')) return;
    place.textContent = '';
    phrases.forEach(function (text) {
      place.appendChild(xiqiao.button(text, function () {
        phrase(card, text);
        changed();
      }));
    });
  };

  /* Set up the steps of a card. */
  cardOf.startTaps = function (card, changed) {
    cardOf.all(card, '[data-plain]').forEach(function (hint) { hint.hidden = true; });
    cardOf.all(card, '[data-typed]').forEach(function (row) { row.className = 'scale'; });
    cardOf.all(card, '[data-taps]').forEach(function (pressed) {
      pressed.hidden = false;
      pressed.addEventListener('click', function () {
        cardOf.keepOnly(card, pressed);
        tap(card, pressed);
        changed();
      });
    });
  };
})();

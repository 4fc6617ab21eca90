/* Defines window.xiqiao, the helpers that all scripts share. A behaviour is a function that runs once for each element
   with data-behaviour="name", when the page loads and when htmx inserts a fragment. */
(function () {
  'use strict';

  var WHILE = 10000;
  var behaviours = {};
  var started = new WeakMap();

  function startOne(element) {
    var done = started.get(element) || {};
    started.set(element, done);
    element.getAttribute('data-behaviour').split(/\s+/).forEach(function (name) {
      if (done[name] || !behaviours[name]) return;
      done[name] = true;
      behaviours[name](element);
    });
  }

  function start(root) {
    if (root.matches && root.matches('[data-behaviour]')) startOne(root);
    Array.prototype.forEach.call(root.querySelectorAll('[data-behaviour]'), startOne);
  }

  function make(tag, attributes, children) {
    var element = document.createElement(tag);
    Object.keys(attributes || {}).forEach(function (name) {
      element.setAttribute(name, attributes[name]);
    });
    (children || []).forEach(function (child) {
      element.appendChild(typeof child === 'string' ? document.createTextNode(child) : child);
    });
    return element;
  }

  function button(label, pressed) {
    var element = make('button', { type: 'button', 'class': 'button' }, [label]);
    element.addEventListener('click', pressed);
    return element;
  }

  /* Build the same notice box as ui/badges.html. `kind` is info, good, warn or bad. */
  function notice(kind, word, text, buttons) {
    var box = make('div', { 'class': 'notice ' + kind }, [make('p', {}, [make('strong', {}, [word]), text])]);
    if (buttons && buttons.length) box.appendChild(make('div', { 'class': 'buttons' }, buttons));
    return box;
  }

  function remove(element) {
    if (element && element.parentNode) element.parentNode.removeChild(element);
  }

  /* Show a message in #notices. A success message disappears after a while; others stay until the user acts. */
  function announce(kind, word, text) {
    var place = document.getElementById('notices');
    var box = notice(kind, word, text);
    place.textContent = '';
    place.appendChild(box);
    place.scrollIntoView({ block: 'nearest' });
    if (kind === 'good') window.setTimeout(function () { remove(box); }, WHILE);
  }

  function token() {
    return document.querySelector('meta[name="csrf-token"]').getAttribute('content');
  }

  window.xiqiao = {
    /* The path before all our addresses; empty unless the public server stands under one. */
    root: new URL(document.currentScript.src).pathname.replace(/\/assets\/[^/]+\/app\.js$/, ''),
    behaviour: function (name, begin) { behaviours[name] = begin; },
    start: start,
    make: make,
    button: button,
    notice: notice,
    announce: announce,
    remove: remove,
    token: token,
    account: function () { return document.body.getAttribute('data-account') || ''; }
  };

  document.addEventListener('DOMContentLoaded', function () { start(document); });
  document.addEventListener('htmx:load', function (event) { start(event.target); });
})();

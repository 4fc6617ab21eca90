/* Tells the browser how much of the window the bar and the fixed text cover, so that it scrolls a field clear of both. */
(() => {
  'use strict';

  const GAP = 32;

  const padding = (selector, edge) => {
    const cover = document.querySelector(selector);
    const style = cover && window.getComputedStyle(cover);
    return style && /sticky/.test(style.position) ? `${cover.offsetHeight + parseFloat(style[edge]) + GAP}px` : '';
  };

  const measure = () => Object.assign(document.documentElement.style, {
    scrollPaddingTop: padding('.stays .source', 'top'),
    scrollPaddingBottom: padding('.next-step', 'bottom'),
  });

  ['DOMContentLoaded', 'resize', 'toggle', 'htmx:afterSettle'].forEach((type) => window.addEventListener(type, measure, true));
})();

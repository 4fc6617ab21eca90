// Lists the texts of a page that stand in a column of a few characters, or under a control.
() => {
  const SHORTEST_SENTENCE = 10;
  const NARROWEST_COLUMN = 6; // in characters
  const FEWEST_LINES = 3;
  const TOLERANCE = 4; // in pixels

  const ancestors = element => element ? [element, ...ancestors(element.parentElement)] : [];
  const nearest = (element, fits) => ancestors(element).find(ancestor => fits(getComputedStyle(ancestor)));
  const isShown = element => element.checkVisibility({ checkOpacity: true, checkVisibilityCSS: true })
    && !nearest(element, style => style.clip !== 'auto' || style.clipPath !== 'none');
  // A bar that stays on the screen may cover what scrolls past it, and a box hides what overflows it.
  const layerOf = element => nearest(
    element, style => ['fixed', 'sticky'].includes(style.position) || style.overflow !== 'visible',
  );
  const overlap = (one, other) => Math.min(one.right, other.right) - Math.max(one.left, other.left) > TOLERANCE
    && Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > TOLERANCE;

  const blocks = new Map();
  const nodes = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  while (nodes.nextNode()) {
    const node = nodes.currentNode;
    const words = node.data.replace(/\s/g, '');
    range.selectNode(node);
    const boxes = words ? [...range.getClientRects()] : [];
    if (!boxes.length) continue;
    const block = nearest(node.parentElement, style => !['inline', 'contents'].includes(style.display));
    const before = blocks.get(block) || { words: '', boxes: [], wraps: 0 };
    blocks.set(block, {
      words: before.words + words, boxes: [...before.boxes, ...boxes], wraps: before.wraps + boxes.length - 1,
    });
  }

  const controls = [...document.querySelectorAll('input, select, textarea, button, .button')]
    .map(control => [control, control.getBoundingClientRect()]);
  const errors = [];
  for (const [block, { words, boxes, wraps }] of blocks) {
    const width = Math.max(...boxes.map(box => box.right)) - Math.min(...boxes.map(box => box.left));
    const { fontSize, webkitLineClamp } = getComputedStyle(block);
    const characters = Math.round(width / parseFloat(fontSize));
    const lines = Math.min(wraps + 1, Number(webkitLineClamp) || Infinity); // a calendar's cell cuts its titles short
    const isNarrow = words.length >= SHORTEST_SENTENCE && lines >= FEWEST_LINES && characters < NARROWEST_COLUMN;
    const isSign = words.length === 1; // such as the key shown inside the search field
    const isCovered = !isSign && controls.some(([control, area]) => boxes.some(box => overlap(box, area))
      && !control.contains(block) && isShown(control) && layerOf(control.parentElement) === layerOf(block));
    if ((isNarrow || isCovered) && isShown(block)) {
      errors.push(`${isCovered ? 'under a control' : 'in a narrow column'}: ${words.slice(0, 30)}`);
    }
  }
  return errors;
}

/* Draws a notice or a month on a canvas, and shows it as an image that a long press saves. The contents come from
   calendar/announcements/pictures.py. Lengths are in points of a phone 375 wide; the image has twice as many pixels. */
(function () {
  'use strict';

  var WIDTH = 375, LEFT = 22, RIGHT = WIDTH - LEFT;
  /* Phones refuse a higher canvas, so a very long picture is drawn smaller. */
  var MOST_PIXELS = 16000;
  var RED = '#c8102e', INK = '#1f1c1a', SOFT = '#5b5550', LINE = '#dfdad4', TINT = '#fdeef0', WHITE = '#fff';
  /* A word or number, or one other character, with the punctuation that may not begin a line. */
  var UNBROKEN = /(?:[（《“【]*(?:[\w:.\-–]{1,16}|[\ud800-\udbff][\udc00-\udfff]|.))[，。、；：！？）》”】]*/g;

  /* Collects what to draw, since the height of the canvas is known only at the end. */
  function Sheet() {
    this.ruler = document.createElement('canvas').getContext('2d');
    this.family = window.getComputedStyle(document.body).fontFamily;
    this.grounds = [];
    this.marks = [];
    this.y = 0;
  }

  Sheet.prototype.font = function (style) {
    return (style.bold ? 'bold ' : '') + style.size + 'px ' + this.family;
  };

  Sheet.prototype.widthOf = function (text, style) {
    this.ruler.font = this.font(style);
    return this.ruler.measureText(text).width;
  };

  /* Write one line around the height `middle`. With `style.most`, the letters shrink to fit that width. */
  Sheet.prototype.put = function (text, x, middle, style) {
    var scale = style.most ? Math.min(1, style.most / this.widthOf(text, style)) : 1;
    var font = this.font({ size: style.size * scale, bold: style.bold });
    this.marks.push(function (pen) {
      pen.font = font;
      pen.fillStyle = style.colour || INK;
      pen.textAlign = style.align || 'left';
      pen.textBaseline = 'middle';
      pen.fillText(text, x, middle);
    });
  };

  /* Write a text between two edges, in as many lines as it needs, and move down. */
  Sheet.prototype.write = function (text, left, right, style) {
    var sheet = this, height = style.size * 1.4;
    function finish(line) {
      sheet.put(line, left, sheet.y + height / 2, style);
      sheet.y += height;
    }
    text.split('\n').filter(Boolean).forEach(function (paragraph) {
      finish((paragraph.match(UNBROKEN) || []).reduce(function (line, word) {
        if (!line || sheet.widthOf(line + word, style) <= right - left) return line + word;
        finish(line);
        return word.trim();
      }, ''));
    });
  };

  Sheet.prototype.fill = function (colour, x, y, width, height) {
    this.grounds.push(function (pen) {
      pen.fillStyle = colour;
      pen.fillRect(x, y, width, height);
    });
  };

  Sheet.prototype.disc = function (x, y, radius) {
    this.grounds.push(function (pen) {
      pen.fillStyle = RED;
      pen.beginPath();
      pen.arc(x, y, radius, 0, 2 * Math.PI);
      pen.fill();
    });
  };

  Sheet.prototype.rule = function () {
    this.fill(LINE, LEFT, this.y + 8, RIGHT - LEFT, 1);
    this.y += 17;
  };

  Sheet.prototype.image = function () {
    var canvas = document.createElement('canvas'), scale = Math.min(2, MOST_PIXELS / this.y);
    canvas.width = WIDTH * scale;
    canvas.height = this.y * scale;
    var pen = canvas.getContext('2d');
    pen.fillStyle = WHITE;
    pen.fillRect(0, 0, canvas.width, canvas.height);
    pen.scale(scale, scale);
    this.grounds.concat(this.marks).forEach(function (draw) { draw(pen); });
    return canvas.toDataURL('image/png');
  };

  function drawHead(sheet, picture) {
    var small = { size: 16, colour: WHITE }, title = { size: 38, bold: true, colour: WHITE };
    if (sheet.widthOf(picture.title, title) > RIGHT - LEFT) title.size = 30;
    sheet.y = 16;
    sheet.put(picture.corner, RIGHT, 27, { size: 16, colour: WHITE, align: 'right' });
    sheet.write(picture.owner, LEFT, RIGHT - sheet.widthOf(picture.corner, small) - 12, small);
    sheet.y += 6;
    sheet.write(picture.title, LEFT, RIGHT, title);
    sheet.write(picture.topic || '', LEFT, RIGHT, { size: 24, bold: true, colour: WHITE });
    sheet.fill(picture.isCancelled ? SOFT : RED, 0, 0, WIDTH, sheet.y + 14);
    sheet.y += 28;
  }

  function drawCode(sheet, rows, label) {
    var dot = 3, side = rows.length * dot, top = sheet.y + 16;
    rows.forEach(function (row, y) {
      row.split('').forEach(function (bit, x) {
        if (bit === '1') sheet.fill(INK, LEFT + x * dot, top + y * dot, dot, dot);
      });
    });
    sheet.put(label, LEFT + side + 16, top + side / 2, { size: 17, colour: SOFT });
    sheet.y = top + side;
  }

  function drawNotice(sheet, picture) {
    var day = { size: 54, bold: true, colour: picture.isCancelled ? SOFT : RED, most: picture.weekday ? 260 : RIGHT - LEFT };
    var dayWidth = Math.min(sheet.widthOf(picture.day, day), day.most);
    sheet.put(picture.day, LEFT, sheet.y + 34, day);
    sheet.put(picture.weekday, LEFT + dayWidth + 12, sheet.y + 43, { size: 24, bold: true });
    if (picture.isCancelled) sheet.fill(SOFT, LEFT, sheet.y + 32, dayWidth, 3);
    sheet.y += 66;
    sheet.write(picture.hours, LEFT, RIGHT, { size: 26, bold: true });
    picture.facts.forEach(function (fact, index) {
      sheet.rule();
      sheet.put(fact[0], LEFT, sheet.y + 13, { size: 17, colour: SOFT });
      sheet.write(fact[1], LEFT + 80, RIGHT, { size: 19, bold: index === 0 });
    });
    if (picture.requests.length || picture.contact) {
      var top = sheet.y + 12;
      sheet.y = top + 10;
      picture.requests.forEach(function (text, index) {
        sheet.write(text, LEFT + 14, RIGHT - 14, index ? { size: 16 } : { size: 19, bold: true });
      });
      sheet.write(picture.contact, LEFT + 14, RIGHT - 14, { size: 19 });
      sheet.y += 10;
      sheet.fill(TINT, LEFT, top, RIGHT - LEFT, sheet.y - top);
    }
    if (picture.code.length) drawCode(sheet, picture.code, picture.codeLabel);
  }

  function drawMonth(sheet, picture) {
    ['一二三四五六日'.split('')].concat(picture.weeks).forEach(function (week) {
      week.forEach(function (day, column) {
        var x = 16 + (column + 0.5) * (WIDTH - 32) / 7, isMarked = picture.marked.indexOf(day) >= 0;
        if (isMarked) sheet.disc(x, sheet.y + 14, 14);
        if (day) sheet.put(String(day), x, sheet.y + 15, { size: 15, bold: isMarked, colour: isMarked ? WHITE : SOFT, align: 'center' });
      });
      sheet.y += 30;
    });
    picture.entries.forEach(function (entry) {
      var colour = entry.isCancelled ? SOFT : RED;
      sheet.rule();
      var top = sheet.y;
      sheet.fill(entry.isCancelled ? LINE : TINT, LEFT, top, 52, 50);
      sheet.fill(colour, LEFT, top, 52, 3);
      sheet.put(entry.day, LEFT + 26, top + (entry.weekday ? 18 : 27), { size: 21, bold: true, colour: colour, align: 'center', most: 48 });
      sheet.put(entry.weekday, LEFT + 26, top + 39, { size: 14, align: 'center' });
      sheet.write(entry.title, LEFT + 64, RIGHT, { size: 19, bold: true, colour: entry.isCancelled ? SOFT : INK });
      sheet.write(entry.details, LEFT + 64, RIGHT, { size: 15 });
      sheet.y = Math.max(sheet.y, top + 50);
    });
    if (!picture.entries.length) sheet.write('没有安排活动。', LEFT, RIGHT, { size: 19 });
  }

  window.xiqiao.behaviour('picture', function (button) {
    var make = window.xiqiao.make;
    button.hidden = false;
    button.addEventListener('click', function () {
      var picture = JSON.parse(button.getAttribute('data-picture')), sheet = new Sheet();
      var place = document.getElementById(button.getAttribute('aria-controls'));
      drawHead(sheet, picture);
      (picture.weeks ? drawMonth : drawNotice)(sheet, picture);
      sheet.y += 22;
      var source = sheet.image();
      var image = make('img', { src: source, alt: picture.title + '的图片，内容和上面的文字相同' });
      image.addEventListener('load', function () { place.scrollIntoView(); });
      place.textContent = '';
      place.appendChild(make('p', {}, ['手机上长按图片保存或转发。电脑上：', make('a', { href: source, download: picture.title + '.png' }, ['下载图片'])]));
      place.appendChild(image);
      place.focus();
    });
  });
})();

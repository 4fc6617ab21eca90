/* The buttons 返回, 打印 and 复制, which are plain links or hidden without scripts, and the closing of the 更多操作
   menu. */
(function () {
  'use strict';

  var xiqiao = window.xiqiao;

  /* Go back in the history only if the previous page belongs to this site. Otherwise follow the link. */
  xiqiao.behaviour('back', function (link) {
    link.addEventListener('click', function (event) {
      var came = document.referrer;
      if (window.history.length < 2 || came.indexOf(window.location.origin + '/') !== 0 || came === window.location.href) return;
      event.preventDefault();
      xiqiao.leave(link);
      window.history.back();
    });
  });

  function closeMenus(isToClose) {
    Array.prototype.filter.call(document.querySelectorAll('.more[open]'), isToClose).forEach(function (menu) {
      if (menu.contains(document.activeElement)) menu.querySelector('summary').focus();
      menu.open = false;
    });
  }

  function closeOtherMenus(event) {
    closeMenus(function (menu) { return !menu.contains(event.target); });
  }

  document.addEventListener('click', closeOtherMenus);
  document.addEventListener('keyup', function (event) {
    if (event.key === 'Tab') closeOtherMenus(event);
  });
  document.addEventListener('keydown', function (event) {
    if (event.key === 'Escape') closeMenus(function () { return true; });
  });

  xiqiao.behaviour('print', function (button) {
    button.hidden = false;
    button.addEventListener('click', function () { window.print(); });
  });

  /* Expand collapsed sections before printing. */
  window.addEventListener('beforeprint', function () {
    Array.prototype.forEach.call(document.querySelectorAll('[data-printed-open] details'), function (fold) { fold.open = true; });
  });

  /* The Clipboard API needs HTTPS. On a plain-HTTP intranet address, select the text and use execCommand. */
  function copyOldWay(target) {
    if (target.select) {
      target.focus();
      target.select();
    } else {
      window.getSelection().selectAllChildren(target);
    }
    return document.execCommand('copy');
  }

  xiqiao.behaviour('copy', function (box) {
    var target = document.getElementById(box.getAttribute('data-copy-target').replace('#', ''));
    var status = box.querySelector('[role=status]');
    if (!target) return;
    box.hidden = false;

    function tell(isCopied) { status.textContent = isCopied ? '已复制' : '已选中，请长按或按 Ctrl+C 复制'; }

    box.querySelector('button').addEventListener('click', function () {
      var text = 'value' in target ? target.value : target.textContent;
      if (navigator.clipboard && window.isSecureContext) {
        navigator.clipboard.writeText(text).then(function () { tell(true); }, function () { tell(copyOldWay(target)); });
      } else {
        tell(copyOldWay(target));
      }
    });
  });
})();

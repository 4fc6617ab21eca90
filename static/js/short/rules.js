/* Keeps the 评定办法 on the page that begins a round in step with the form. The server words it, from the same values
   that it would store. */
(() => {
  'use strict';

  const xiqiao = window.xiqiao;
  const TYPING = 300;

  xiqiao.behaviour('follows-rules', (rules) => {
    const form = rules.closest('form');
    let timer = null;
    let latest = 0;

    const send = () => {
      const body = new URLSearchParams(new FormData(form));
      body.set('act', 'rules');
      body.delete('form_key'); // The key belongs to the submission that begins the round.
      return fetch(form.action, { method: 'POST', body, credentials: 'same-origin', headers: { 'HX-Request': 'true' } });
    };

    const renew = async () => {
      const request = ++latest;
      const html = await xiqiao.asSignedIn(send)
        .then((response) => (response.ok && xiqiao.isOurs(response) ? response.text() : ''))
        .catch(() => '');
      if (request !== latest) return;
      rules.innerHTML = html;
      if (!html) rules.appendChild(xiqiao.notice('warn', '评定办法没有显示出来', '填写的内容还在。', [xiqiao.button('重新显示', renew)]));
    };

    const renewSoon = () => {
      window.clearTimeout(timer);
      timer = window.setTimeout(renew, TYPING);
    };

    form.addEventListener('input', renewSoon);
    form.addEventListener('submit', () => window.clearTimeout(timer));
  });
})();

"""A phone shows every badge of a row, whole."""

#: Put a list with several badges in each cell on the page, and return the badges that are hidden or cut off.
LOST_BADGES = """texts => {
  const badges = some => some.map(text => `<span class="badge warn">${text}</span> `).join('');
  document.querySelector('main').innerHTML = `<div class="table-scroll"><table class="as-lines"><tbody><tr>
    <th>东二</th><td><span>${badges(texts)}</span></td><td class="state"><span>${badges(texts)}</span></td>
  </tr></tbody></table></div>`;
  const isLost = badge => !badge.checkVisibility() || badge.getBoundingClientRect().right > innerWidth;
  return [...document.querySelectorAll('main .badge')].filter(isLost).map(badge => badge.textContent);
}"""


def test_list_badges_are_visible_and_fit_the_phone_screen(walker):
    page = walker("lin", size="360x740").open("/more").page
    texts = ["计算为五星：服务清单连续两年没有修订，评审会议定降一档", "待年度复核", "正在整改"]
    assert page.evaluate(LOST_BADGES, texts) == []

"""The steps of `docs/operations.zh-CN.md`: installation, the URL for phones, backup and restore."""

import re

from tests.town_year.person import manuals


def install(town):
    """Do what `install.sh` does to the data; its user and services are tested in `operations/`."""
    output = town.command("prepare")
    assert "请先用“党建办”（dangjian）的那一张" in output
    slips = dict(re.findall(r"账号 (\w+)  激活码 (\S+)", output))
    assert list(slips) == ["xitong", "anquan", "shenji", "dangjian"]
    town.start()
    town.activate(slips["dangjian"])  # the year needs no administrator


def open_to_phones(town):
    office = town.signed_in("dangjian")
    office.click("更多", "建档进度", "申请网址")
    assert "转发到 http://10.8.0.5:5001" in office.text

    town.stop()
    setting = re.search(r"加一行：(public_url = .*)", manuals())[1]
    (town.instance / "config.toml").write_text(setting, "utf-8")
    town.start()

    office = town.signed_in("dangjian")
    office.click("更多", "建档进度", "扫码试一试")
    assert "青石街道党建办" in town.scan(office).text


def let_judges_score_outside(town):
    office = town.signed_in("dangjian")
    office.click("更多", "规则", "评委在外网评分", "修改")
    office.choose("是")
    office.fill("依据", "星级评定工作方案")
    office.fill("修改原因", "评委到社区现场评分")
    office.click("预览改动", "确认保存")


def manual_command(town, line, name=""):
    assert f"sudo xiqiao {line}" in manuals()
    return town.command(line.replace("名称", name))


def back_up(town):
    manual_command(town, "backup create")


def restore(town):
    town.stop()
    _folder, newest, *_ = manual_command(town, "backup list").splitlines()
    manual_command(town, "backup restore 名称 --yes", name=newest.split()[0])
    town.start()

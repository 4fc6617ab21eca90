"""Ids of people and units for the tests of members' pages, and helpers that read the database."""

from sqlalchemy import select

from xiqiao.members.models import Member

HEBO, SHUGEN, ELSEWHERE = 3, 5, 13  # 何炳坤 and 关树根 of 东一, 区文杰 of 西一
VILLAGE, BRANCH, GROUP = 3, 4, 15  # 樵东村, 东一, 第一小组
PHONE = "13800001014"


def stored_member(stored, key):
    return stored(select(Member).where(Member.id == key))[0]

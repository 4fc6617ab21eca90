"""How names of people are read, found and sorted."""

import time

import pytest

from tests.support.helpers import READ_AT_START
from xiqiao.core.text.name_keys import pinyin_key, strokes_key
from xiqiao.core.text.names import bare_name, is_among, plain_name, registered_name


@pytest.mark.parametrize(
    ("name", "sound"),
    {"单志明": "shan", "曾小红": "zeng", "仇英": "qiu", "解放": "xie", "区文杰": "ou", "任重": "ren", "朴实": "piao",
     "查良": "zha", "翟平": "zhai", "缪军": "miao", "乐天": "yue", "覃安": "qin", "冼星": "xian", "陈平": "chen",
     "卜文": "bu", "阚英": "kan", "乜强": "nie", "尉迟恭": "yu", "单于飞": "chan", "长孙平": "zhang"}.items(),
)  # fmt: skip
def test_pinyin_key_uses_the_surname_reading_of_a_character(name, sound):
    assert pinyin_key(name).startswith(sound.ljust(6, "0"))


def test_sorting_names_by_stroke_count_keeps_equal_surnames_together():
    names = ["李小明", "丁一", "王小二", "王一", "张三", "欧阳修", "李一", "何大", "何一", "吴三", "王鹏", "王二"]
    ordered = sorted(names, key=strokes_key)
    assert " ".join(ordered) == "丁一 王一 王二 王小二 王鹏 何一 何大 吴三 张三 李一 李小明 欧阳修"
    assert strokes_key("范一") < strokes_key("胡一"), "the dictionary counts 范 wrong"


def test_the_variant_of_a_character_is_sorted_like_the_character():
    for key in (pinyin_key, strokes_key):
        assert key("葛\U000e0101城") == key("葛城")


def test_pinyin_and_stroke_dictionaries_are_not_loaded_at_start_up():
    """They take 70 MB and half a second, in each of four processes."""
    assert "xiqiao.core.text.names" in READ_AT_START
    assert not {"strokes", "pypinyin"} & READ_AT_START


def test_a_character_without_known_strokes_comes_last_and_does_not_fail():
    assert strokes_key("\ue000某") > strokes_key("龘某")
    assert strokes_key("") == ""
    assert pinyin_key("") == ""


def test_plain_name_removes_spaces_only_from_chinese_names():
    for name in ("Li Ming", "买买提 Ali", "李明", "J. Smith"):
        assert plain_name(name) == name
    assert [*map(plain_name, ("李　明", "李丽 华", "古丽．买买提"))] == ["李明", "李丽华", "古丽·买买提"]


def test_name_is_found_in_a_list_of_people_however_the_list_is_typed():
    lines = "罗 耀 祥|冯月好、罗耀祥同志|冯月好 罗耀祥|罗 耀 祥 冯月好|冯月好和罗耀祥|1. 冯月好 2. 罗耀祥|监票人：罗耀祥（东一）"
    for people in lines.split("|"):
        assert is_among("1. 罗 耀 祥", people), people
    for name, people in (
        ("李强（一组）", "李强"),
        ("李强(一组)", "李强（一组）"),
        ("陈永和", "陈永和和李明"),
        ("陈和平", "陈和平"),
        ("李 明", "王 强  李 明"),
        ("ＬＩ Ming", "王强与Li Ming"),
    ):
        assert is_among(name, people), people
    for name, people in (
        ("陈志", "陈志和"),
        ("李明（东一）", "李明 （东二）"),
        ("李丽", "李丽华"),
        ("李丽", "李 丽 华"),
        ("李强（一组）", "李强（二组）"),
        ("罗耀祥", ""),
    ):
        assert not is_among(name, people), people


@pytest.mark.parametrize(
    ("text", "name"),
    {
        "1. 谭笑": "谭笑", "谢小红同志": "谢小红", "（3）谭　笑 同志": "谭笑", "①李明（女）": "李明", "欧阳 丽华": "欧阳丽华",
        "阿依古丽•买买提": "阿依古丽·买买提", "阿依古丽 · 买买提": "阿依古丽·买买提", "阿依古丽．买买提": "阿依古丽·买买提",
        "阿依古丽。买买提": "阿依古丽·买买提", "@麦小苗": "麦小苗", "（麦小苗）": "麦小苗", "“麦小苗”": "麦小苗", "【麦小苗】。": "麦小苗",
        "何秀英(大)": "何秀英（大）", "李明（女）；": "李明", "1、“李明”同志": "李明", "Li Ming": "Li Ming", "A Li": "A Li", "十二、谭笑(兼)": "谭笑", "一鸣": "一鸣", "郑吉\U000e0100祥": "郑吉\U000e0100祥", "𡈽田": "𡈽田", "": "",
    }.items(),
)  # fmt: skip
def test_numbering_and_titles_and_notes_are_stripped_from_a_typed_name(text, name):
    assert registered_name(text) == name


def test_bare_name_drops_inner_spaces_quickly_even_in_long_input():
    """1,200 of them took 11 seconds."""
    began = time.process_time()
    assert [*map(bare_name, ("欧 阳 丽 华", "欧阳 丽华", "罗 耀祥 冯月"))] == ["欧阳丽华", "欧阳 丽华", "罗 耀祥 冯月"]
    assert bare_name(f"罗{' ' * 1200}祥x") == "罗祥x"
    assert time.process_time() - began < 2

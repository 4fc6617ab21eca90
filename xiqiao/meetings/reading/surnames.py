"""Surnames, which tell the name of somebody outside the roll from other words."""

import re

from xiqiao.meetings.reading.whole_names import LONG_SURNAMES

#: Common surnames of the country and of Guangdong. Those that more often begin a word, such as 党 and 全, are left
#: out: for a name with an unlisted surname, the recorder is asked.
_SURNAMES = (
    "王李张刘陈杨黄赵吴周徐孙马朱胡郭何林高罗郑梁谢宋唐许邓韩冯曹彭曾肖萧田董潘袁蔡蒋余于杜叶程魏苏吕丁任卢姚沈钟"
    "姜崔谭陆范汪廖石金韦贾夏付傅方邹熊白孟秦邱丘侯江尹薛闫阎段雷龙黎史陶贺毛郝顾龚邵万覃武钱戴严欧莫孔向常汤康易"
    "乔赖文施洪辛柯庄温樊兰蓝殷颜聂鲁岳翟庞伍倪葛俞章邢齐涂梅盛童詹关游耿柳祝纪焦甘包左舒阮凌毕单季裴霍苗谷曲翁冉"
    "骆路靳管柴蒙鲍华喻祁蒲房滕屈饶牟艾尤穆卓古吉缪简车项连芦麦褚娄窦戚岑景宫费卜冷晏席卫米柏宗瞿桂佟臧闵苟邬卞姬"
    "仇栾隋刁沙荣巫寇桑郎甄丛仲虞敖巩佘池查麻苑迟邝官封谈匡鞠惠荆乐冀郁胥班储栗燕楚鄢劳谌奚皮粟冼蔺楼盘闻厉伊仝区"
    "郜阚花权强帅屠朴盖练廉禹井祖漆巴丰卿狄计索宣晋芮扈晁阙浦戈伏鹿薄邸雍辜羊裘亓邰杭况宿逯茹诸慕嵇湛宾戎勾茅利揭"
    "尉冶檀昝衡尧禤招植容幸"
)
_NAME = re.compile(rf"(?:{'|'.join(LONG_SURNAMES)}|[{_SURNAMES}])\w\w?(?<!等)")


def is_like_name(words: str) -> bool:
    """Return whether the words are a surname and a given name: 陈明 or 欧阳嘉敏, but not 上述, 陈明等 or 发展陈明."""
    return _NAME.fullmatch(words) is not None

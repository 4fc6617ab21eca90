"""Names of the kinds of job, for the dashboard and the page 系统状态."""

JOB_NAMES = {
    "nightly": "夜间备份与检查",
    "calendar.digest": "每日活动汇总",
    "calendar.at_once": "活动变更通知",
    "calendar.keep_up": "系列活动续排",
    "calendar.series": "系列活动调整",
    "calendar.series_join": "新支部加入系列活动",
    "calendar.act": "一起办的活动",
    "imports.read": "读取导入文件",
}

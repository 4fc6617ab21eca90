"""Names of the kinds of subjects in the log. Pages show them, and the filter takes them."""

SUBJECT_LABELS = {
    "account": "账号", "amendment": "更正公告", "document_template": "文书模板", "event": "活动",
    "event_act": "一起办理", "event_kind": "活动类别", "feed": "日历订阅", "file": "附件", "handover": "交接",
    "import_batch": "导入批次", "judge": "评委", "lecturer": "讲师", "lesson": "慕课", "matter": "事项",
    "meeting": "会议记录", "member": "党员",
    "message": "消息", "monthly_guide": "每月指引", "objection": "异议", "place": "阵地", "round": "评定",
    "route": "线路", "rubric": "考评表", "rubric_draft": "考评表草稿", "rule": "规则", "sample": "样本",
    "score_sheet": "评分表", "series": "系列活动", "station": "站点", "suggestion": "建议", "task": "任务",
    "theme": "主题", "unit": "单位",
}  # fmt: skip
KIND_BY_LABEL = {label: kind for kind, label in SUBJECT_LABELS.items()}

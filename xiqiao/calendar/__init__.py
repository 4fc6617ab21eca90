"""主题党日日历: events, from the plan to the end, and the people they are for.

An Event is a plan; its record is a Meeting, which belongs to another package. States: 草稿 → 已发布 → (已改期) →
已结束, or 已取消. A Series plans the same for many dates and branches; each of its events can go its own way.

People read the calendar in `views` and answer in `replies`. They learn of changes by `announcement_views` (texts and
posters), `card_views` (个人卡), `reminders`, `digest`, `feeds` and `ical`. The modules `event_…` and `series…` contain
the planning, `acts` changes of many events at once, `holidays` and `working_days` the days off.
"""

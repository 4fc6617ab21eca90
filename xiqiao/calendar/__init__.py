"""主题党日日历: events, from planning to the end, and the people they are for.

An Event is a plan; its record is a Meeting, which belongs to another package. The states are 草稿 → 已发布 → (已改期) →
已结束, or 已取消. A Series plans the same event for many dates and branches; each of them can be changed by itself.

- Reading: `views`; answering: `replies`, `sign_ups` and `arrivals`.
- Planning: the modules `event_…` and `series…`; `acts` changes many events at once.
- Notifying: `announcement_views` (texts and posters), `card_views` (个人卡), `reminders`, `digest`, `feeds` and `ical`.
- Days off: `holidays`, `working_days` and `lunar_days`.
"""

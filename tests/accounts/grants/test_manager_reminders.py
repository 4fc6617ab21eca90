"""Reminders of the 党建办主任 reach the office's clerks while nobody has that role."""

from tests.accounts.access import end_role


def test_clerk_is_reminded_to_enter_holidays_only_if_there_is_no_manager(lin, visitor, in_db, monkeypatch):
    monkeypatch.setattr("xiqiao.calendar.dashboard.missing_festivals", lambda _year: ["国庆节"])
    clerk = visitor("zhou")
    assert "放假安排未录" in lin.open("/")
    assert "放假安排未录" not in clerk.open("/")
    in_db(lambda: end_role("lin"))
    dashboard = clerk.open("/")
    assert "放假安排未录" in dashboard
    assert "由“党建办主任”办理" in dashboard

"""A joint meeting gives the same records, papers and readers, whether it is entered on the joint page or singly."""

from io import BytesIO
from random import Random
from typing import NamedTuple

import pytest

from tests.files.samples import photograph
from tests.meetings.editor.clerk import Clerk
from tests.meetings.helpers import loaded
from tests.meetings.papers.helpers import words_of
from tests.meetings.village import NAMES, SIGN, SURNAMES, begin_jointly, build_village, joint_minutes
from tests.support.cast import member
from tests.support.days import stop_clock
from xiqiao.core.clock import now
from xiqiao.meetings.attendance.actions import mark_of
from xiqiao.meetings.proposals.actions import Proposals
from xiqiao.meetings.proposals.questions import criticism_stamp

REASONS = {"外出务工": "work_away", "生病": "illness"}
JOINT_KEYS, SINGLE_KEYS = (1, 2, 3), (4, 5, 6)


class Story(NamedTuple):
    colours: list[str]
    #: Reasons by name, as the text gives them.
    absent: dict[str, str]
    owners: list[str]
    has_vote: bool

    @property
    def text(self):
        absent = "、".join(f"{name}（{reason}）" for name, reason in self.absent.items())
        present = 21 - len(self.absent)
        tasks = "".join(f"会议决定由{name}负责巡河，12月30日前完成。\n" for name in self.owners)
        vote = f"三、审议修路方案。举手表决，赞成{present}票，反对0票，弃权0票。" if self.has_vote else ""
        return joint_minutes(absent=absent, present=present, more=tasks + vote)


def story_of(seed):
    random = Random(seed)
    people = random.sample([surname + name for surname in SURNAMES[:3] for name in NAMES[1:]], 5)
    return Story(
        colours=random.sample(["red", "green", "blue"], random.randint(1, 2)),
        absent={name: random.choice(list(REASONS)) for name in people[: random.randint(1, 3)]},
        owners=people[3 : 3 + random.randint(1, 2)],
        has_vote=seed % 2 == 1,
    )


def answer(su, in_db, key, question, value):
    stamp = in_db(lambda: criticism_stamp(loaded(key)))
    su.post(f"/meetings/{key}/answers", status=303, question=question, value=value, stamp=stamp)


def fill_in_singly(su, in_db, key, story):
    """Give one record all that the joint page gives it."""
    url = f"/meetings/{key}"
    su.post(f"{url}/photographs", photo=[(BytesIO(photograph(colour)), f"{colour}.jpg") for colour in story.colours])
    for question, value in (("place", "村党群服务中心"), ("chair", "谭伟明"), ("recorder", "苏凤仪")):
        answer(su, in_db, key, question, value)
    names = [name for name in story.absent if name[0] == SURNAMES[SINGLE_KEYS.index(key)]]
    reasons = in_db(lambda: {member(name).id: REASONS[story.absent[name]] for name in names})
    fields = {f"m{member_id}-absence": reason for member_id, reason in reasons.items()}
    su.post(f"{url}/absences", act=f"absent:{len(reasons)}", shown="", ticked=list(reasons), **fields)
    answer(su, in_db, key, "criticism", "no")
    for task_key in in_db(lambda: [card.key for card in Proposals(loaded(key)).open if not card.decision_key]):
        su.post(f"{url}/proposals/{task_key}", status=303)


def finish_singly(su, in_db, key, story):
    answer(su, in_db, key, "criticism", "no")
    if story.has_vote:
        said, present = in_db(lambda: (Proposals(loaded(key)).open[0].key, loaded(key).roll_figures["present"]))
        form = Clerk(su, f"/meetings/{key}/votes/new?decision=voting.resolution&said={said}")
        form.press("保存", subject="修路方案", in_favour=str(present))
    answer(su, in_db, key, "votes", "y")
    su.fill_in(f"/meetings/{key}/confirmation/paper")


def stored(key):
    record = loaded(key)
    return {
        "state": (record.state.value, record.expected, record.present),
        "facts": (record.sitting.place, record.chair_name, record.chair_id, record.recorder_name, record.recorder_id),
        "marks": [mark_of(line) for line in record.attendance],
        "files": [(file.file.digest, file.words, file.is_page) for file in record.files],
        "agenda": [(item.text, item.subjects, item.is_criticism) for item in record.sitting.items],
        "tasks": [(task.text, task.owner_name, task.due_on, len(task.owners)) for task in record.tasks],
        "votes": [(vote.subject, vote.in_favour, vote.outcome) for vote in record.votes],
    }


@pytest.mark.sweep
@pytest.mark.parametrize("seed", range(4))
def test_joint_page_and_single_passes_give_the_same_records_papers_and_readers(visitor, in_db, monkeypatch, seed):
    story = story_of(seed)
    stop_clock(monkeypatch, now())
    in_db(build_village)
    su = visitor("su")
    joint = begin_jointly(visitor, story.text, kind="支部党员大会", colours=story.colours)
    Clerk(su, "/meetings/new").paste(story.text).tick("3", "支部党员大会").press("开始记录", is_another="y")

    tasks = joint.tree.xpath("//input[@name='task']/@value")
    if story.has_vote:
        joint.press("保存，逐份办理", task=tasks)
        for key in JOINT_KEYS:
            finish_singly(su, in_db, key, story)
    else:
        assert joint.press(SIGN, task=tasks).press("登记签字并定稿").clicks + len(tasks) + 1 <= 12
    for step in (fill_in_singly, finish_singly):
        for key in SINGLE_KEYS:
            step(su, in_db, key, story)

    def read_by(login, key):
        file_id = in_db(lambda: loaded(key).files[0].id)
        client = visitor(login).client
        paper = client.get(f"/meetings/{key}/documents/record.docx", buffered=True)
        words = words_of(paper.data) if paper.status_code == 200 else None
        return words, client.get(f"/meetings/{key}/files/{file_id}", buffered=True).status_code

    records = in_db(lambda: [stored(key) for key in (*JOINT_KEYS, *SINGLE_KEYS)])
    assert records[:3] == records[3:]
    assert [(record["state"][0], len(record["files"]), len(record["votes"])) for record in records[:3]] == [
        ("final", len(story.colours), story.has_vote)
    ] * 3
    assert sorted(task[1] for record in records[:3] for task in record["tasks"]) == sorted(story.owners)
    for login, may_read in (("ji", True), ("feng", False)):
        papers = [read_by(login, key) for key in (*JOINT_KEYS, *SINGLE_KEYS)]
        assert papers[:3] == papers[3:], login
        assert {bool(words) for words, _ in papers} == {may_read}

"""The hand-written table in `who_may/`, which says who may use each route.

A line has the method, the path, the permitted logins, and examples for the path's parameters. In place of logins:

    *       everybody who is signed in
    public  everybody, also without signing in
    step    somebody whose sign-in has reached this step
    own     the owner of the row; nobody in these tests owns one
"""

from pathlib import Path

from xiqiao.demo.township import CAST

LOGINS = [character.login for character in CAST]

#: `hebo` is account 14 (branch 东一), `jie` is account 11 (another village); suggestion 1 is by feng, 2 by hebo.
TABLE = [
    line
    for part in ("house", "people", "resources", "calendar", "meetings", "appraisal", "matters")
    for line in (Path(__file__).parent / "who_may" / f"{part}.txt").read_text("utf-8").splitlines()
]


def rows():
    for line in TABLE:
        method, path, *rest = line.split()
        who = [word for word in rest if word in (*LOGINS, "*", "public", "step", "own")]
        yield method, path, who, rest[len(who) :]


def filled(path: str, arguments: list[str]) -> str:
    """Return the path with examples for its parameters."""
    examples = iter([*arguments, "7", "7", "7", "7"])
    return "/".join(next(examples) if part.startswith("<") else part for part in path.split("/"))

"""Access that was changed or revoked after a backup, which a restore carries over into the restored database.

Either database may have the schema of an earlier release, so their tables are reflected instead of taken from models.
"""

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from sqlalchemy import Connection, MetaData, Table, inspect, select, update

from xiqiao.accounts.models import HERE
from xiqiao.audit.record import TABLE as LOG
from xiqiao.core.clock import now, today
from xiqiao.core.roles import ESSENTIAL, OFFICE, Role
from xiqiao.members.models import PRESENT, Standing
from xiqiao.operations.backups.databases import last_id, set_last_id

Values = dict[str, Any]


@dataclass(frozen=True)
class AccessKind:
    """Columns that are carried over together."""

    label: str
    table: str
    #: Identifies a row together with its id, which another row may have got after an earlier restore.
    proof: str
    #: The first column is set once the access has ended.
    columns: tuple[str, ...]


PASSWORDS = AccessKind(
    "改过或作废的密码、动态口令",
    "account",
    "public_id",
    ("password_hash", "totp_secret", "password_changed_at", "has_office_password", "totp_last_step"),
)
ACCOUNTS = AccessKind("停用的账号", "account", "public_id", ("disabled_at", "disabled_reason"))
GRANTS = AccessKind("终止的授权", "role_grant", "given_at", ("ended_at", "ended_reason", "is_suspended"))
CARDS = AccessKind("作废的个人卡", "personal_card", "nonce", ("revoked_at", "revoked_reason"))
KINDS = (
    PASSWORDS,
    ACCOUNTS,
    GRANTS,
    CARDS,
    AccessKind("停用的日历订阅", "feed", "nonce", ("revoked_at",)),
    AccessKind("用过的激活条", "activation_slip", "digest", ("used_at",)),
    AccessKind("作废的激活条", "activation_slip", "digest", ("is_void",)),
    AccessKind("退出的评委", "judge", "account_id", ("left_at", "left_reason")),
    AccessKind("作废的评委条", "judge_slip", "nonce", ("void_at", "void_reason")),
    AccessKind("关闭的传照片二维码", "meeting_phone_upload", "nonce", ("closed_at", "closed_because")),
)
#: Access that needs its member in one of these standings. A restore undoes a departure, so it ends the access instead.
NEEDED_STANDINGS = {ACCOUNTS: HERE, CARDS: PRESENT}
#: Tables whose printed codes are derived from the id alone.
PRINTED = ("route", "place", "event", "judge", "station")
#: Each of these sets of roles must keep a holder who can sign in.
NEEDED_ROLES = (*({role.value} for role in Role if role in ESSENTIAL), set(OFFICE))


@dataclass(frozen=True)
class AccessState:
    """The rows of one database that decide who has access, by table and id."""

    rows: dict[str, dict[int, Values]]
    last_ids: dict[str, int]
    first_entry: Values
    last_entry: Values

    def is_in_log(self, connection: Connection) -> bool:
        """Return whether that database has this state's last entry. It has not if an earlier backup was restored."""
        stored_hash = connection.scalar(select(LOG.c.hash).filter_by(seq=self.last_entry["seq"]))
        return bool(stored_hash == self.last_entry["hash"])

    def has_left(self, row: Values, standings: Collection[Standing]) -> bool:
        """Return whether this account or card has a member, who is in none of these standings."""
        member = self.rows["member"].get(row["member_id"])
        return member is not None and Standing(member["standing"]) not in standings

    def follows(self, earlier: "AccessState") -> bool:
        """Return whether this is a later state of the same installation. Either sign will do: clocks may be wrong."""
        is_later = any(self.last_entry[name] >= earlier.last_entry[name] for name in ("seq", "at"))
        return self.first_entry == earlier.first_entry and is_later


@dataclass(frozen=True)
class AccessChange:
    """Later values of a row of the backup."""

    kind: AccessKind
    row: Values
    values: Values


def read_access(connection: Connection) -> AccessState:
    rows: dict[str, dict[int, Values]] = defaultdict(dict)
    tables = set(inspect(connection).get_table_names())
    for name in tables & {"unit", "member", *(kind.table for kind in KINDS)}:
        rows[name] = {row["id"]: dict(row) for row in connection.execute(select(_table(name, connection))).mappings()}
    # The oldest schemas keep no counters on SQLite.
    has_counters = connection.dialect.name != "sqlite" or inspect(connection).has_table("sqlite_sequence")
    entries = select(LOG.c.seq, LOG.c.at, LOG.c.hash).limit(1)
    return AccessState(
        rows,
        last_ids={
            name: last_id(_table(name, connection), connection) for name in tables & set(PRINTED) if has_counters
        },
        first_entry=dict(connection.execute(entries.order_by(LOG.c.seq)).mappings().one()),
        last_entry=dict(connection.execute(entries.order_by(LOG.c.seq.desc())).mappings().one()),
    )


def _table(name: str, connection: Connection) -> Table:
    return Table(name, MetaData(), autoload_with=connection, resolve_fks=False, sqlite_autoincrement=name in PRINTED)


def carry_over(
    connection: Connection, earlier: AccessState, later: Sequence[AccessState], *, skipped_ids: int
) -> list[str]:
    """Apply the later changes to the restored database, end all sessions, and return sentences that name the changes.

    `later` has the newest state first. New rows get no id that it has given, nor one of the next `skipped_ids`.
    """
    changes = [change for kind in KINDS for change in _changes(kind, earlier, later)]
    exceptions: list[AccessChange] = []
    for roles in NEEDED_ROLES:
        fewest: list[AccessChange] = min(_obstacles_by_holder(roles, earlier, changes), key=len, default=[])
        exceptions += fewest
        changes = [change for change in changes if change not in exceptions]
    tables = {kind: _table(kind.table, connection) for kind in {change.kind for change in changes}}
    for change in changes:
        connection.execute(update(tables[change.kind]).filter_by(id=change.row["id"]).values(change.values))
    connection.execute(update(_table("account_session", connection)).filter_by(ended_at=None).values(ended_at=now()))
    for name in earlier.last_ids:
        number = max(state.last_ids.get(name, 0) for state in (earlier, *later))
        set_last_id(_table(name, connection), connection, number + skipped_ids)
    advice = "否则有不能空缺的角色没有人能登录。请安排好接任的人，再办一次"
    sentences = [f"已沿用备份以后{text}。" for text in _texts(changes, earlier)]
    return sentences + [f"例外：没有沿用{text}，{advice}。" for text in _texts(exceptions, earlier)]


def _changes(kind: AccessKind, earlier: AccessState, later: Sequence[AccessState]) -> Iterator[AccessChange]:
    """Compare each row with the newest state that holds it. One that was restored from an older backup may not."""
    for key, row in earlier.rows[kind.table].items():
        for state in later:
            if (new_row := state.rows[kind.table].get(key)) and new_row[kind.proof] == row[kind.proof]:
                break
        else:
            continue
        standings = NEEDED_STANDINGS.get(kind)
        if standings and state.has_left(new_row, standings) and not earlier.has_left(row, standings):
            end, reason = kind.columns
            new_row = new_row | {end: new_row[end] or now(), reason: new_row[reason] or "恢复备份以前已不在册"}
        if kind is PASSWORDS:
            is_changed = any(new_row[name] != row[name] for name in ("password_hash", "totp_secret"))
        else:
            is_changed = new_row[kind.columns[0]] and not row[kind.columns[0]]
        if is_changed and not (kind is GRANTS and _ended_with_unit(new_row, earlier, state)):
            values = {name: new_row[name] for name in kind.columns if name in row and name in new_row}
            yield AccessChange(kind, row, values)


def _ended_with_unit(grant: Values, earlier: AccessState, later: AccessState) -> bool:
    """Return whether a merger or dissolution that the restore undoes has ended the grant.

    Only the reason that `AccountsOnUnits` stores tells it from a grant that somebody had revoked before.
    """
    unit = later.rows["unit"][grant["unit_id"]]
    is_undone = unit["ended_on"] and not earlier.rows["unit"].get(unit["id"], {}).get("ended_on")
    reasons = f"{unit['short_name']}已撤销", f"{unit['short_name']}并入"
    return bool(is_undone and grant["ended_reason"].startswith(reasons))


def _obstacles_by_holder(
    roles: set[str], earlier: AccessState, changes: list[AccessChange]
) -> Iterator[list[AccessChange]]:
    """Yield, for each holder of these roles who can sign in, the changes that would shut the holder out."""
    for grant in earlier.rows["role_grant"].values():
        account = earlier.rows["account"][grant["account_id"]]
        is_open = not (grant["ended_at"] or grant["delegated_from_id"] or account["disabled_at"])
        is_due = grant["since"] <= today() <= (grant["until"] or today())
        if grant["role"] not in roles or not is_open or not is_due or earlier.has_left(account, HERE):
            continue
        own = [change for change in changes if change.row is account or change.row is grant]
        passwords = [change for change in own if change.kind is PASSWORDS and _has_own_password(change.values)]
        if passwords or _has_own_password(account):
            yield [change for change in own if change not in passwords]


def _has_own_password(account: Values) -> bool:
    """Return whether the password opens a town-wide role. One that the office may know does not."""
    return bool(account["password_hash"] and not account.get("has_office_password"))


def _texts(changes: list[AccessChange], earlier: AccessState) -> Iterator[str]:
    """Name the changed accounts, roles and judges, and count the codes."""
    for kind in KINDS:
        rows = [change.row for change in changes if change.kind is kind]
        if kind is GRANTS:
            accounts = earlier.rows["account"]
            names = [f"{accounts[row['account_id']]['login']}（{Role(row['role']).label}）" for row in rows]
        else:
            names = [name for row in rows if (name := row.get("login", row.get("name")))]
        if rows:
            yield f"{kind.label}：{'、'.join(names) or f'{len(rows)} 个'}"

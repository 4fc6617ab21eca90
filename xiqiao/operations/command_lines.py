"""Shell commands for error messages, made to fit this installation so that the administrator can copy them."""

import os
import shlex
import shutil
import sys
from pathlib import Path

from xiqiao.config import ROOT, BadSettings, instance_folder
from xiqiao.file_owners import owner_to_keep, user_name

#: The data folder and the wrapper command that `xiqiao install` creates.
DATA = Path("/var/lib/xiqiao")
COMMAND = Path("/usr/local/bin/xiqiao")
#: Environment variables that a proposed start command must repeat.
START_VARIABLES = ("HOST", "PORT", "DEMO", "SIZE", "PUBLIC", "SERVER", "NEW_KEY")


def command_line(arguments: str, instance: Path) -> str:
    """Return a command line for this instance that works in any folder."""
    if instance == DATA and COMMAND.exists():
        return f"{as_root()}xiqiao {arguments}"
    return _direct_command_line(arguments, instance)


def _direct_command_line(arguments: str, instance: Path) -> str:
    """Return a command line that does not use `COMMAND`, which only root may run."""
    if os.name == "nt":  # its shells take no variable before a command
        return f"xiqiao {arguments}"
    path = Path(sys.prefix) / "bin/xiqiao"
    program = shlex.quote(str(path)) if path.exists() else "xiqiao"  # `pip install --user` puts it elsewhere
    return f"{_instance_variable(instance)}{program} {arguments}"


def upgrade_command(instance: Path) -> str:
    """Return the command that upgrades packages and database of this instance."""
    if Path(sys.prefix) != ROOT / ".venv" or os.name == "nt":
        return command_line("upgrade", instance)
    if instance == DATA and COMMAND.exists():
        return f"{as_root()}make -C {shlex.quote(str(ROOT))} upgrade XIQIAO_INSTANCE={DATA}"
    return f"{_instance_variable(instance)}make -C {shlex.quote(str(ROOT))} upgrade"


def as_root() -> str:
    """Return "sudo ", or "" on a machine without sudo."""
    return "sudo " if shutil.which("sudo") else ""


def _instance_variable(instance: Path) -> str:
    return "" if instance == instance_folder({}) else f"XIQIAO_INSTANCE={shlex.quote(str(instance))} "


def refuse_to_serve_as_root(instance: Path, command: str = "run") -> None:
    """Raise BadSettings if root starts an instance of another user. Its message has the right command."""
    if owner := owner_to_keep(instance):
        options = [f"{name}={shlex.quote(os.environ[name])}" for name in START_VARIABLES if os.environ.get(name)]
        user = user_name(owner.st_uid)
        as_owner = " ".join(["runuser -u", user, "-- env", *options, _direct_command_line(command, instance)])
        raise BadSettings(f"{instance} 属于用户 {user}，请用这个用户启动：\n{as_owner}")

"""`xiqiao install` into a folder. Programs that would change this machine are not run, only noted."""

import os
import socket
import sqlite3
import tarfile
from contextlib import closing
from pathlib import Path
from types import SimpleNamespace

import pytest

from tests.support.forked import forked
from tests.support.machine import PATIENCE
from xiqiao import cli, config
from xiqiao.config import BadSettings, instance_folder, load_settings
from xiqiao.core.http.hosts import why_not_listen
from xiqiao.launch import launcher
from xiqiao.operations import command_lines, systemd
from xiqiao.operations.schema import known_revision

PUBLIC_URL = 'public_url = "https://huodong.example"'


@pytest.fixture
def bundle(tmp_path, monkeypatch):
    """Make the program that of a bundle, and return its folder."""
    for module in (config, command_lines, systemd, launcher):
        monkeypatch.setattr(module, "BUNDLE", tmp_path / "opt/xiqiao")
    for name in ("XIQIAO_INSTANCE", "DATABASE_URL"):
        monkeypatch.delenv(name, raising=False)
    return tmp_path / "opt/xiqiao"


@pytest.fixture
def calls(bundle, tmp_path, monkeypatch):
    """The commands of an installation. Those of the wrapper are carried out, and print to the file `printed`."""
    commands = []

    def run_as_service(arguments):
        os.environ["XIQIAO_INSTANCE"] = str(systemd.SERVICE_INSTANCE)
        cli.main(arguments)

    def run(command, **_):
        commands.append(" ".join(command))
        if command[0] != str(systemd.WRAPPER_PATH):
            return SimpleNamespace(returncode=0, stdout="10.0.0.8")
        process = forked(lambda: run_as_service(command[1:]), tmp_path / "printed")
        process.join(PATIENCE)
        return SimpleNamespace(returncode=process.exitcode)

    for name, path in (("SERVICE_INSTANCE", "data"), ("WRAPPER_PATH", "wrapper"), ("UNIT_PATH", "unit")):
        monkeypatch.setattr(systemd, name, tmp_path / path)
    (tmp_path / "data").mkdir()
    monkeypatch.setattr(systemd, "SYSTEMD_PATH", tmp_path)
    monkeypatch.setattr(systemd, "subprocess", SimpleNamespace(run=run))
    monkeypatch.setattr(systemd, "os", SimpleNamespace(name="posix", environ=os.environ, geteuid=lambda: 0))
    monkeypatch.setattr(systemd, "why_not_listen", lambda host, port: None)
    monkeypatch.setattr(systemd, "_is_responding", lambda port, path: not commands.append(f"GET {port}{path}"))
    return commands


@pytest.fixture
def install_with(calls, tmp_path, monkeypatch):
    """Return a function that installs with this `config.toml`, without preparing a database."""
    (tmp_path / "data/secret_key").write_text("k" * 48)
    monkeypatch.setattr(systemd, "_run", lambda command: calls.append(" ".join(command)))

    def install(config_text):
        calls.clear()
        (tmp_path / "data/config.toml").write_text(config_text)
        return systemd.install()

    return install


def test_first_installation_prints_activation_codes_and_starts_the_service(calls, bundle, tmp_path):
    assert "http://10.0.0.8:5000" in systemd.install(upgrade=True)
    assert (tmp_path / "printed").read_text("utf-8").count("激活码") == 4
    assert "systemctl restart xiqiao" in calls
    assert f"XIQIAO_INSTANCE={tmp_path}/data " in (tmp_path / "unit").read_text()
    assert f"sh {bundle}/install.sh" in (tmp_path / "data/config.toml").read_text("utf-8")


def test_only_an_installation_over_existing_data_makes_a_backup(calls, tmp_path):
    systemd.install(upgrade=True)
    assert not [*tmp_path.glob("data/backups/2*")]
    systemd.install(upgrade=True)
    (backup,) = tmp_path.glob("data/backups/2*")
    assert f"已备份并核验：{backup.name}" in (tmp_path / "printed").read_text("utf-8")


def test_install_with_upgrade_migrates_the_data_of_an_earlier_release(calls, tmp_path):
    with tarfile.open(Path(__file__).with_name("releases") / "172c2cd4.tar.xz") as archive:
        (tmp_path / "data/xiqiao.sqlite3").write_bytes(archive.extractfile("xiqiao.sqlite3").read())
    with closing(sqlite3.connect(tmp_path / "data/xiqiao.sqlite3")) as connection:
        connection.executescript("UPDATE installation SET demo = 0")
    (tmp_path / "data/secret_key").write_text("k" * 48)
    systemd.install(upgrade=True)
    printed = (tmp_path / "printed").read_text("utf-8")
    assert ("数据库已是最新" if known_revision() == "0084" else f"已升级到 {known_revision()}") in printed
    assert "激活码" not in printed
    assert "systemctl restart xiqiao" in calls


def test_setting_public_url_installs_the_public_server_beside_the_intranet(install_with, calls, tmp_path):
    public = tmp_path / "xiqiao-public.service"
    install_with("")
    assert not public.exists()
    assert "http://10.0.0.8:5001" in install_with(PUBLIC_URL)
    for words in ("HOST=0.0.0.0", "run --no-demo --public", "PartOf=xiqiao.service"):
        assert words in public.read_text()
    assert "Wants=xiqiao-public.service" in (tmp_path / "unit").read_text()
    assert [call for call in calls if call.startswith("GET")] == ["GET 5000/readyz", "GET 5001/healthz"]
    install_with("")
    assert "systemctl disable --quiet --now xiqiao-public.service" in calls
    assert not public.exists()
    assert "Wants" not in (tmp_path / "unit").read_text()


def test_service_behind_https_listens_on_all_interfaces_only_with_a_gateway(install_with, tmp_path):
    for gateway, host in (("", "127.0.0.1"), ('gateway = "10.1.2.3"', "0.0.0.0")):
        install_with(f"https = true\ntrusted_proxies = 1\n{gateway}")
        assert f"HOST={host}\n" in (tmp_path / "unit").read_text()


def test_install_fails_if_the_public_server_does_not_respond(install_with, monkeypatch):
    monkeypatch.setattr(systemd, "START_SECONDS", 0)
    monkeypatch.setattr(systemd, "_is_responding", lambda port, path: port == 5000)
    with pytest.raises(systemd.NotStarted, match="对外服务没有应答"):
        install_with(PUBLIC_URL)


def test_install_fails_if_another_program_holds_the_port(install_with, monkeypatch):
    monkeypatch.setattr(systemd, "why_not_listen", why_not_listen)
    with socket.create_server(("127.0.0.1", 0)) as trial:
        monkeypatch.setattr(systemd, "PORT", trial.getsockname()[1])
        with pytest.raises(systemd.NotStarted, match="端口被别的程序占用"):
            install_with("https = true")


def test_bundle_prefers_an_existing_instance_folder_inside_it_to_the_one_beside_it(bundle):
    assert instance_folder() == bundle.with_name("xiqiao-instance")
    with pytest.raises(BadSettings, match=r"请先启动一次（sh start\.sh）"):
        load_settings()
    assert f"请先把 {instance_folder()} 改名" in launcher.demo_refusal("", "").message
    (bundle / "instance").mkdir(parents=True)
    (bundle / "instance/xiqiao.sqlite3").touch()
    assert instance_folder() == bundle / "instance", "data of `make run` in an earlier bundle"

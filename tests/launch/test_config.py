"""Settings are read strictly: what is not understood stops the start, with a sentence."""

import runpy
from contextlib import nullcontext

import pytest

from xiqiao import config
from xiqiao.config import ROOT, BadSettings, instance_folder, load_settings


@pytest.fixture
def instance(tmp_path):
    (tmp_path / "secret_key").write_text("k" * 48)
    return tmp_path


def load(instance, **environment):
    return load_settings({"XIQIAO_INSTANCE": str(instance), **environment})


def test_default_settings_use_sqlite_in_the_instance_folder(instance):
    settings = load(instance)
    assert settings.is_sqlite
    assert (settings.sqlite_path, settings.backups) == (instance / "xiqiao.sqlite3", instance / "backups")
    assert not settings.https


@pytest.mark.parametrize("url", ["postgres://u:p@h/d", "postgresql://u:p@h/d", "postgresql+psycopg://u:p@h/d"])
def test_all_postgresql_url_schemes_are_accepted(instance, url):
    assert load(instance, DATABASE_URL=url).sqlalchemy_url == "postgresql+psycopg://u:p@h/d"


def test_environment_overrides_the_config_file(instance):
    (instance / "config.toml").write_text("https = false\ntrusted_proxies = 1\n")
    settings = load(instance, XIQIAO_HTTPS="1")
    assert (settings.https, settings.trusted_proxies) == (True, 1)


@pytest.mark.parametrize(
    ("file", "environment", "sentence"),
    [
        ("htps = true", {}, "不认识的设置“htps”"),
        ("https = ", {}, "第 1 行读不懂：https ="),
        ("https = true\nbackup_folder = /mnt/backup", {}, "第 2 行读不懂：backup_folder = /mnt/backup。.*英文双引号"),
        ("backup_folder = “/mnt/backup”", {}, "英文双引号"),
        ("backup_folder = true", {}, "backup_folder 要写在英文双引号里"),
        ("secret_key = 'x'", {}, "不认识的设置“secret_key”"),
        ('https = "yes"', {}, "https 只能是 true 或 false，不加引号"),
        ("trusted_proxies = true", {}, "trusted_proxies 只能是整数，不加引号"),
        ("", {"XIQIAO_HTTPS": "yes"}, "XIQIAO_HTTPS"),
        ("", {"PUBLIC": "yes"}, "XIQIAO_PUBLIC"),
        ("public = true", {}, "PUBLIC=1"),
        ("", {"XIQIAO_TRUSTED_PROXIES": "-1"}, "XIQIAO_TRUSTED_PROXIES"),
        ("processes = 0", {}, "processes 只能是 1 到 16 的整数"),
        ("", {"XIQIAO_PROCESSES": "17"}, "processes 只能是 1 到 16 的整数"),
        ("", {"DATABASE_URL": "mysql://x"}, "DATABASE_URL"),
    ],
)
def test_invalid_setting_stops_the_start_with_a_message(instance, file, environment, sentence):
    (instance / "config.toml").write_text(file)
    with pytest.raises(BadSettings, match=sentence) as refusal:
        load(instance, **environment)
    assert refusal.value.message.splitlines()[1].isascii(), "it is said in English too"


def test_public_folder_variable_of_windows_does_not_enable_public_mode(instance):
    assert not load(instance, PUBLIC=r"C:\Users\Public").public
    assert load(instance, PUBLIC=r"C:\Users\Public", XIQIAO_PUBLIC="1").public


def test_missing_or_short_secret_key_stops_the_start(tmp_path):
    with pytest.raises(BadSettings, match="make run"):
        load(tmp_path)
    (tmp_path / "secret_key").write_text("short")
    with pytest.raises(BadSettings, match="太短"):
        load(tmp_path)


def test_config_file_may_have_a_bom_but_must_be_utf8(instance):
    (instance / "config.toml").write_text("https = true\n", "utf-8-sig")
    assert load(instance).https
    (instance / "config.toml").write_text("# 证书\nhttps = true\n", "gbk")
    with pytest.raises(BadSettings, match="UTF-8"):
        load(instance)


@pytest.mark.parametrize(
    ("written", "path"),
    [
        (r'"D:\backup"', r"D:\backup"),
        (r'"E:\党建备份\new\"  # 移动硬盘', "E:\\党建备份\\new\\"),
        (r'"\\nas\backup"', r"\\nas\backup"),
        (r'"D:\\backup\\\u515a"', r"D:\backup\党"),
        (r'"\\\\nas\\backup"', r"\\nas\backup"),
        (r"'D:\backup'", r"D:\backup"),
    ],
)
def test_windows_path_is_read_with_or_without_toml_escapes(instance, written, path):
    (instance / "config.toml").write_text(f"https = true\nbackup_folder = {written}\n", "utf-8", newline="\r\n")
    assert load(instance).backup_folder == path


def test_unreadable_config_file_gives_an_error_with_its_path(instance):
    (instance / "config.toml").mkdir()
    with pytest.raises(BadSettings, match=r"不能读取 .*config\.toml"):
        load(instance)


def test_instance_folder_defaults_to_the_checkout_or_the_home_folder(tmp_path, monkeypatch):
    assert instance_folder({}) == ROOT / "instance"
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setattr(config, "ROOT", config.INSTALLED)
    assert instance_folder({}) == tmp_path / "xiqiao-instance"
    assert instance_folder({"XIQIAO_INSTANCE": "/srv/xiqiao"}).as_posix() == "/srv/xiqiao"


@pytest.mark.parametrize("server", ["", "gunicorn/23.0.0"])
def test_wsgi_without_an_instance_names_the_command_and_creates_nothing(tmp_path, monkeypatch, capsys, server):
    monkeypatch.setenv("XIQIAO_INSTANCE", str(tmp_path))
    monkeypatch.setenv("SERVER_SOFTWARE", server)
    monkeypatch.setattr("xiqiao.launch.collector.loading_program", nullcontext)  # it would change this process
    with pytest.raises(SystemExit) as stop:
        runpy.run_path(str(ROOT / "wsgi.py"))
    message = capsys.readouterr().err if server else stop.value.code  # a text as the code means status 1
    assert "run this once: make run or xiqiao run" in message
    assert (stop.value.code == 3, list(tmp_path.iterdir())) == (bool(server), [])

#!/usr/bin/env bash
# The programs that the tests need beside Python's packages.
#
#   install_programs.sh             install what is missing, on Debian or Ubuntu; fail if something is still missing
#   install_programs.sh --if-root   the same where it needs no password; never fail (`make test-all`)
#   install_programs.sh --summary   install nothing, and say which tests cannot run
set -uo pipefail

has() {
  for program; do command -v "$program" >/dev/null && return; done
  return 1
}

# Arguments: packages, where a|b is the first that the system has; the tests that need them, in English and Chinese.
lacks() {
  packages+=" $1"
  untested+="${2:+  - $2 / $3$'\n'}"
}

find_missing() {
  packages="" untested=""
  has make || lacks make "" ""
  # The browser without windows takes a third less processor time.
  has "${CHROMIUM:-}" chromium-headless-shell chromium chromium-browser google-chrome ||
    lacks "chromium-headless-shell|chromium|chromium-browser" "journeys in Chromium" "Chromium 浏览器中的测试"
  has firefox-esr firefox || lacks "firefox-esr|firefox" "journeys in Firefox" "Firefox 浏览器中的测试"
  { has WebKitWebDriver && has Xvfb &&
    /usr/bin/python3 -c "import gi; gi.require_version('Gtk', '3.0'); gi.require_version('WebKit2', '4.1')"; } 2>/dev/null ||
    lacks "webkit2gtk-driver|webkitgtk-webdriver gir1.2-webkit2-4.1 python3-gi xvfb" \
      "journeys in WebKit (Safari's engine)" "WebKit（Safari 的内核）中的测试"
  [ -n "${TEST_DATABASE_URL:-}" ] || has initdb /usr/lib/postgresql/*/bin/initdb ||
    lacks postgresql "tests on PostgreSQL" "PostgreSQL 上的测试"
  has soffice libreoffice ||
    lacks "libreoffice-calc libreoffice-writer" "documents opened in LibreOffice" "用 LibreOffice 打开文件的测试"
  has pdftotext || lacks poppler-utils "the text of printed pages" "核对打印内容的测试"
  { has nginx /usr/sbin/nginx && has openssl; } || lacks "nginx openssl" "journeys through a gateway" "经过网关的测试"
  has calcurse || lacks calcurse "calendar feeds read by calcurse" "用 calcurse 读取订阅日历的测试"
  [[ "$(fc-list 2>/dev/null)" =~ Noto.*CJK|WenQuanYi ]] ||
    lacks "fontconfig fonts-noto-cjk" "layout with a Chinese font" "使用中文字体的排版检查"
}

# Print the first of a|b that apt can install. Ubuntu's browsers are snaps, which do not start without snapd.
available() {
  for package in ${1//|/ }; do
    version=$(LC_ALL=C apt-cache policy "$package" | sed -n 's/^ *Candidate: \([0-9]\)/\1/p')
    if [ -n "$version" ] && [[ $version != *snap* || -S /run/snapd.socket ]]; then
      echo "$package"
      return
    fi
  done
  echo "No package here / 本系统没有这个软件包: $1" >&2
}

install_missing() {
  [ -n "$packages" ] && has apt-get || return 0
  echo "Installing programs for the tests / 正在安装测试所需的程序:$packages"
  sudo=""
  [ "$(id -u)" -eq 0 ] || sudo=sudo
  $sudo apt-get update -qq
  chosen=$(for choice in $packages; do available "$choice"; done)
  # shellcheck disable=SC2086  # one argument for each package
  $sudo env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends $chosen
  find_missing
}

summary() {
  [ -n "$untested" ] || return 0
  printf '\nNOT RUN, since programs are missing / 缺少程序，以下测试没有运行:\n%s' "$untested"
  printf 'To install them on Debian or Ubuntu / 在 Debian 或 Ubuntu 上安装:\n    bash %q\n' "$0"
}

find_missing
case "${1:-}" in
  --summary) summary ;;
  --if-root) [ "$(id -u)" -ne 0 ] || install_missing ;;
  *)
    install_missing
    [ -z "$packages" ] || { echo "Still missing / 仍然缺少:$packages" >&2; exit 1; }
    ;;
esac

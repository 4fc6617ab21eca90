#!/bin/sh
# Install the service, or upgrade it and its data: sudo sh install.sh [folder of the program]
# It can run from a USB stick. The former program is kept, and put back after a failure that left the schema as it was.
set -eu
here=$(CDPATH= cd -- "$(dirname -- "$0")" && pwd -P)
target=$(readlink -m -- "${1:-/opt/xiqiao}")
former=$target-before-$(date +%Y%m%d-%H%M%S)
umask 022

refuse() {
    printf '%s\n' "$@" >&2
    exit 1
}

schema() {
    [ ! -e "$former" ] || sh "$target/xiqiao.sh" db current 2>/dev/null || true
}

[ "$(id -u)" = 0 ] || refuse "要由 root 执行，请在前面加上 sudo。" "Run this as root, with sudo."
if [ -e "$target" ] && [ ! -e "$target/Makefile" ] && [ ! -e "$target/start.sh" ]; then
    refuse "$target 里不是本系统的程序。请先把它改名。" "$target is not this program. Rename it first."
fi

# The service runs on until the new program is unpacked.
if [ "$here" != "$target" ]; then
    rm -rf "$target.part"
    { cut -c 67- "$here/SHA256SUMS"; echo SHA256SUMS; } | while read -r name; do
        mkdir -p "$(dirname -- "$target.part/$name")"
        cat "$here/$name" >"$target.part/$name" # without the modes of the stick
    done
    sh "$target.part/unpack.sh"
fi
systemctl stop xiqiao 2>/dev/null || true
if [ "$here" != "$target" ]; then
    [ ! -e "$target" ] || mv "$target" "$former"
    mv "$target.part" "$target"
fi
chmod 755 "$target"

schema_before=$(schema)
status=0
sh "$target/xiqiao.sh" install --upgrade || status=$?
# After status 3 a service does not respond, but the data are upgraded: the former program no longer fits them.
if [ $status = 0 ] || [ $status = 3 ]; then
    [ ! -e "$former" ] || echo "原来的程序保留在 The former program is kept in: $former"
    exit $status
fi
if [ -e "$former" ] && [ "$(schema)" = "$schema_before" ]; then
    mv "$target" "$target.part"
    mv "$former" "$target"
    rm -rf "$target.part"
    echo "已换回原来的程序。The former program is back." >&2
elif [ -e "$former" ]; then
    echo "数据已经升级，所以留用新程序。The data is migrated, so the new program stays." >&2
    echo "原来的程序保留在 The former program is kept in: $former" >&2
fi
systemctl start xiqiao 2>/dev/null || true
refuse "没有装完。处理好上面的问题以后，请再执行一次。" "Not finished. Repair the error above, then run this again."

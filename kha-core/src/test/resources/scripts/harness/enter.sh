#!/bin/bash
# Gives a case a root folder of its own, of which only /usr and /test are this machine's. /usr is read-only.
set -euo pipefail
[ $$ = 1 ] || { echo 'this runs only as the first process of a namespace' >&2; exit 1; }
PATH=/usr/sbin:/usr/bin:/sbin:/bin
cd "${0%/*}"
mount -t tmpfs -o mode=755 root root
mkdir -p root/{usr,proc,dev,test} root/dev/pods/000000000000000000000000000000{10..49}/proc
mkfifo root/dev/idle
ln -s /proc/self/fd root/dev/fd
ln -s fd/0 root/dev/stdin
ln -s fd/1 root/dev/stdout
ln -s fd/2 root/dev/stderr
for each in null zero urandom; do
  : >root/dev/$each
  mount --bind /dev/$each root/dev/$each
done
mount -o bind,ro /usr root/usr
for each in /bin /sbin /lib*; do
  if [ -L "$each" ]; then cp -P "$each" root/; else mount -o bind,ro,X-mount.mkdir "$each" "root$each"; fi
done
[ ! -w root/usr/bin ] || { echo '/usr is not read-only' >&2; exit 1; }
mount -t tmpfs -o mode=755 local root/usr/local
mount -t proc -o ro proc root/proc
mount --bind . root/test
exec env -i "$(command -v chroot)" root /bin/bash /test/runs.sh

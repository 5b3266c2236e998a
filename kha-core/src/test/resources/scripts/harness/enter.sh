#!/bin/bash
# Gives a case a root folder of its own, of which only /usr and /test are this machine's. /usr is read-only.
set -euo pipefail
[ $$ = 1 ] || { echo 'this runs only as the first process of a namespace' >&2; exit 1; }
export PATH=/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C
cd "${0%/*}"
mount -t tmpfs -o mode=755 root root
mkdir -p root/{usr,proc,test} root/dev/pods
mkfifo root/dev/idle
cp -P /dev/{fd,stdin,stdout,stderr} root/dev
links=() here=${PWD// /\\040}
{
  for each in null zero urandom; do
    : >root/dev/$each
    echo "/dev/$each $here/root/dev/$each none bind"
  done
  for each in /usr /bin /sbin /lib*; do
    if [ -L "$each" ]; then links+=("$each"); else echo "$each $here/root$each none bind,ro,X-mount.mkdir"; fi
  done
  echo "local $here/root/usr/local tmpfs mode=755"
  echo "proc $here/root/proc proc ro"
  echo "$here $here/root/test none bind"
} >fstab
[ ${#links[@]} = 0 ] || cp -P "${links[@]}" root
mount --all --fstab fstab
[[ -d root/usr/bin && ! -w root/usr/bin ]] || { echo '/usr is not read-only' >&2; exit 1; }
exec env -i "$(command -v chroot)" root /bin/bash /test/runs.sh

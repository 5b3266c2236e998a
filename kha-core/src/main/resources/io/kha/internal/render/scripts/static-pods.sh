# Finds the processes of kubeadm's static pods, without the API or the runtime. Other pods may run the same binaries with the same flags.
# This is POSIX shell. Templates puts it in place of the line that includes it.
# shellcheck disable=SC2013 # paths in /proc are plain words

# binary_of PID: prints the name under which a process was started.
binary_of() { tr '\0' '\n' 2>/dev/null <"/proc/$1/cmdline" | sed -n '1s|.*/||; 1p'; }

# pod_uid PID COMPONENT: prints the UID of the component's static pod; fails unless the process runs in it.
pod_uid() (
  # Each container has its termination log mounted from pods/UID/containers/NAME. The UID of a static pod is a hash, without dashes.
  mounts=$(grep -os '/pods/[^/ ]*/containers/[^/ ]*/' "/proc/$1/mountinfo") || exit 1
  uid=${mounts#/pods/}
  uid=${uid%%/*}
  case $mounts in */pods/*-*-*-*-*/containers/*) exit 1 ;; "/pods/$uid/containers/$2/"*) ;; *) exit 1 ;; esac
  # The pods of a cluster that runs in containers, such as kind, are two PID namespaces away.
  ! grep -qsE '^NSpid:([[:space:]]+[0-9]+){3}' "/proc/$1/status" || exit 1
  # A copy of the manifest may define a second static pod. Since 1.14, the log directory is NAMESPACE_POD-NODE_UID.
  for logs in /var/log/pods/*_"$uid"; do
    [ -d "$logs" ] || continue
    case ${logs##*/} in "kube-system_$2-"*) ;; *) exit 1 ;; esac
    for other in $(sed -n "s/^  name: \($2-[a-z0-9.-]*\).*/\1/p" /etc/kubernetes/manifests/* 2>/dev/null); do
      case ${logs##*/} in "kube-system_$other-"*) exit 1 ;; esac
    done
  done
  echo "$uid"
)

# static_pod COMPONENT: prints "PID UID" of the component's process; fails if there is none. The kernel cuts a name at 15 characters.
static_pod() (
  for pid in $(grep -ls "^$(printf %.15s "$1")" /proc/[0-9]*/comm); do
    pid=${pid%/comm}
    pid=${pid##*/}
    [ "$(binary_of "$pid")" = "$1" ] && uid=$(pod_uid "$pid" "$1") && echo "$pid $uid" && exit
  done
  exit 1
)

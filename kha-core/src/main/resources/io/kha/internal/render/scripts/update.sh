# plan: install all updates with $1..
# After apt or yum come options for yum.
use_proxy
# Kubernetes' packages are held, but a package of another name may bring a kubelet too.
kubelet_version() { [ ! -e /etc/kubernetes/kubelet.conf ] || kubelet --version 2>/dev/null || true; }
had=$(kubelet_version)
if [ "$1" = yum ]; then
  set -- --setopt=exit_on_lock=0 "${@:2}" # waits for another dnf, whatever the host's configuration says
  # dnf takes lists that are two days old, and with skip_if_unavailable it succeeds without any.
  refresh() {
    local lists ignored enabled
    lists=$(yum -y "$@" '--setopt=*.metadata_expire=0' makecache 2>&1) || fail "the lists of packages cannot be fetched, so the host got no updates: $lists"
    ignored=$(sed -n 's/^Ignoring repositories: //p' <<<"$lists" | wc -w)
    [ "$ignored" != 0 ] || return 0
    enabled=$(yum -q "$@" repolist | sed '0,/^repo id/d' | wc -l)
    [ "$enabled" -gt "$ignored" ] || fail "none of the host's repositories answered, so it got no updates: $lists"
  }
  # A power cut leaves files unwritten, and a package's old version beside the new one. No update mends that, but a reinstallation does.
  note=/var/lib/kha/installing # as install.sh writes it
  changed() { rpm -qa | awk 'NR == FNR { had[$0]; next } !($0 in had) && !/^gpg-pubkey-/' $note -; }
  # shellcheck disable=SC2086 # a word for each package
  reinstalled() { again=$(changed) && { [ -z "$again" ] || yum -y "$@" --setopt=disable_excludes=all --setopt=skip_unavailable=1 reinstall $again; }; }
  if [ -e $note ]; then
    yum "$1" clean all
    refresh "$@"
    reinstalled "$@" || { yum -y "$@" update && reinstalled "$@"; } || # the repositories may have only newer versions by now
      fail "an earlier update was cut off, and its packages cannot be installed again; if you have done that yourself, remove $note"
  else
    refresh "$@"
    before=$(rpm -qa)
    replace $note <<<$'\n'"$before"
  fi
  yum -y "$@" update || { again=$(changed); [ -n "$again" ] || rm $note; exit 1; }
  # Cloud images of RHEL 10 lack br_netfilter, also for the new kernel that runs after the next reboot.
  modprobe -nq br_netfilter || yum -y "$1" install kernel-modules-extra
  sync -f /usr /etc /var /boot /opt
  rm $note
else
  export DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1
  # apt waits for dpkg's lock by itself, but not for those of its lists and downloads.
  unlocked() {
    local said end=$((SECONDS + 600))
    until { said=$(apt-get -q "$@" 2>&1 >&3 3>&-); } 3>&1; do
      [[ $said = *'Could not get lock '* && $said != */dpkg/lock* && $SECONDS -lt $end ]] || { echo "$said" >&2 && return 1; }
      sleep 2
    done
    echo "$said" >&2
  }
  # Whether any repository gave its lists. The last line about a file counts: one with a bad signature has Get, and then Err.
  answered() {
    awk '/^(Hit|Get|Ign|Err):/ && $3 != "Mirrorlist" { n = substr($1, 5); last[n] = substr($1, 1, 3); sub(/\/.*/, "", $3); of[n] = $2 " " $3 }
      END { for (n in last) if (last[n] == "Err") bad[of[n]] = 1
        for (n in last) if (last[n] ~ /Hit|Get/ && !(of[n] in bad)) exit 0
        exit 1 }' <<<"$lists"
  }
  dpkg --force-confold --configure -a || true # after a power cut; apt waits for a lock and reports the rest
  # A dead repository of somebody else's keeps no other updates out.
  lists=$(unlocked update 2>&1) || grep -q '^Err:' <<<"$lists" || fail "apt-get update has failed, so the host got no updates: $lists"
  echo "$lists"
  answered || fail "none of the host's repositories answered, so it got no updates: $(grep -m 3 '^[WE]:' <<<"$lists" || echo "check apt's sources")"
  unlocked -y -o DPkg::Lock::Timeout=600 -o Dpkg::Options::=--force-confold --with-new-pkgs upgrade || exit
fi
has=$(kubelet_version)
[ "$has" = "$had" ] || fail "the update has changed the kubelet from $had to $has: install the earlier package again, and hold it"

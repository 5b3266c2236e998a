# plan: install all updates with $1..
# After apt or yum come options for yum.
use_proxy
if [ "$1" = yum ]; then
  shift
  # A power cut leaves files unwritten, and a package's old version beside the new one. No update mends that, but a reinstallation does.
  note=/var/lib/kha/installing # as install.sh writes it
  changed() { rpm -qa | awk 'NR == FNR { had[$0]; next } !($0 in had) && !/^gpg-pubkey-/' $note -; }
  # shellcheck disable=SC2086 # a word for each package
  reinstalled() { again=$(changed) && { [ -z "$again" ] || yum -y "$@" --setopt=disable_excludes=all --setopt=skip_unavailable=1 reinstall $again; }; }
  if [ -e $note ]; then
    yum clean all
    reinstalled "$@" || { yum -y "$@" update && reinstalled "$@"; } || # the repositories may have only newer versions by now
      fail "an earlier update was cut off, and its packages cannot be installed again; if you have done that yourself, remove $note"
  else
    before=$(rpm -qa)
    replace $note <<<$'\n'"$before"
  fi
  yum -y "$@" update || { again=$(changed); [ -n "$again" ] || rm $note; exit 1; }
  # Cloud images of RHEL 10 lack br_netfilter, also for the new kernel that runs after the next reboot.
  modprobe -nq br_netfilter || yum -y install kernel-modules-extra
  sync -f /usr /etc /var /boot /opt
  rm $note
else
  export DEBIAN_FRONTEND=noninteractive
  dpkg --force-confold --configure -a || true # after a power cut; apt waits for a lock and reports the rest
  lists=$(apt-get -q update 2>&1) || true     # a dead repository of somebody else's keeps no other updates out
  echo "$lists"
  if grep -q '^Err:' <<<"$lists" && ! grep -qE '^(Hit|Get):' <<<"$lists"; then
    fail "none of the host's repositories answered, so it got no updates: $(grep -m 3 '^[WE]:' <<<"$lists")"
  fi
  apt-get -q -y -o DPkg::Lock::Timeout=600 -o Dpkg::Options::=--force-confold --with-new-pkgs upgrade
fi

# plan: install all updates with $1..
# After apt or yum come options for yum.
use_proxy
if [ "$1" = yum ]; then
  yum -y "${@:2}" update
  # Cloud images of RHEL 10 lack br_netfilter, also for the new kernel that runs after the next reboot.
  modprobe -nq br_netfilter || yum -y install kernel-modules-extra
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

use: yum
arguments: [yum, --releasever=latest, "--exclude=containerd-2.*"]
answers:
  yum -y --setopt=exit_on_lock=0 --releasever=latest --exclude=containerd-2.* update: touch /state/updated
calls: [yum * makecache, rpm -qa, yum -y --setopt=exit_on_lock=0 --releasever=latest --exclude=containerd-2.* update, modprobe -nq br_netfilter]
after: {/state/updated: ''}

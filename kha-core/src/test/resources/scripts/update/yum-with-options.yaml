use: yum
arguments: [yum, --releasever=latest, "--exclude=containerd-2.*"]
answers:
  yum -y --releasever=latest --exclude=containerd-2.* update: touch /state/updated
calls: [rpm -qa, yum -y --releasever=latest --exclude=containerd-2.* update, modprobe -nq br_netfilter]
after: {/state/updated: ''}

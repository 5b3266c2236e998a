arguments: [yum]
answers:
  yum -y update: touch /state/updated
  modprobe -nq br_netfilter:
  yum -y install kernel-modules-extra:
calls: [yum -y update, modprobe -nq br_netfilter]
after: {/state/updated: ''}

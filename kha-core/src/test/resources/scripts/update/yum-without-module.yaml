use: yum
answers:
  modprobe -nq br_netfilter: test -e /state/modules
  yum -y --setopt=exit_on_lock=0 install kernel-modules-extra: touch /state/modules
calls: [yum * makecache, rpm -qa, yum -y --setopt=exit_on_lock=0 update, modprobe -nq br_netfilter, yum -y --setopt=exit_on_lock=0 install kernel-modules-extra]
after: {/state/updated: '', /state/modules: ''}
again:
  calls: [yum * makecache, rpm -qa, yum -y --setopt=exit_on_lock=0 update, modprobe -nq br_netfilter]

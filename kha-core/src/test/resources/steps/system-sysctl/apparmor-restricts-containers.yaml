given: {m1: {sysctls: {kernel.apparmor_restrict_unprivileged_unconfined: "1"}}}
plan-asks: ["m1 Command[argv=[apt-cache, policy, containerd], timeout=PT20S, passing=false]"]
expect:
  change: with kernel.apparmor_restrict_unprivileged_unconfined = 1, AppArmor keeps a container's processes from signalling each other. Running containers get the fix when they next start
  ops:
    - write /var/lib/kha/settings/sysctl-found 0600
    - sysctl kernel.apparmor_restrict_unprivileged_unconfined=0
    - write /etc/sysctl.d/zz-kha-system.conf 0644
  contents:
    /etc/sysctl.d/zz-kha-system.conf: [kernel.apparmor_restrict_unprivileged_unconfined = 0]
  later: [/var/lib/kha/settings/sysctl-found]

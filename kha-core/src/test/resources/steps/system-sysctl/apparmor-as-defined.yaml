cluster: {system: {sysctl: {kernel.apparmor_restrict_unprivileged_unconfined: 1}}}
given:
  m1:
    sysctls: {kernel.apparmor_restrict_unprivileged_unconfined: "1"}
    files:
      /etc/sysctl.d/zz-kha-system.conf: "kernel.apparmor_restrict_unprivileged_unconfined = 1\n"
      /var/lib/kha/settings/sysctl-found: "kernel.apparmor_restrict_unprivileged_unconfined = 1\n"
expect: satisfied

cluster: {system: {sysctl: {net.ipv4.ip_local_reserved_ports: 80}}}
given: {m1: {files: {/proc/sys/net/ipv4/ip_local_reserved_ports: ""}}}
expect:
  change: net.ipv4.ip_local_reserved_ports is not set, not 80
  ops:
    - write /var/lib/kha/settings/sysctl-found 0600
    - sysctl net.ipv4.ip_local_reserved_ports=80
    - write /etc/sysctl.d/zz-kha-system.conf 0644
  later: [/var/lib/kha/settings/sysctl-found]

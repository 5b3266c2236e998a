cluster: {system: {sysctl: {net.ipv4.conf.all.log_martians: 1}}}
given:
  m1: {files: {/etc/ufw/ufw.conf: "ENABLED=yes\n", /etc/ufw/sysctl.conf: "net/ipv4/conf/all/log_martians=0\n"}}
expect:
  refused: {where: m1, what: log_martians another value, remedy: /etc/ufw/sysctl.conf}

cluster: {system: {modules: [sctp]}}
given:
  m1: {files: {/etc/modprobe.d/sctp.conf: "blacklist sctp_diag\nblacklist sctp\n"}}
expect:
  refused: {where: m1, what: /etc/modprobe.d/sctp.conf blocks the kernel module sctp, remedy: '"blacklist sctp"'}

cluster: {hardening: cis}
given:
  m1: {files: {/etc/kubernetes/pki: folder}}
expect:
  refused: {where: m1, what: "the user etcd could not reach etcd's files in /etc/kubernetes/pki, which has the mode 0700", remedy: chmod a+x /etc/kubernetes/pki}

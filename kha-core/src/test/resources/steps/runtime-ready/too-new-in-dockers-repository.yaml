cluster: {kubernetes: 1.22.17, runtime: containerd}
given:
  m1: {files: {/etc/os-release: "ID=rocky\nID_LIKE=\"rhel centos fedora\"\nVERSION_ID=9.6\n"}}
expect:
  refused: {where: m1, what: "would install containerd 2", remedy: install containerd 1.7}

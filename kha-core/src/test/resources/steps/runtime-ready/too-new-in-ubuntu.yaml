cluster: {kubernetes: 1.22.17, runtime: containerd}
given:
  m1: {files: {/etc/os-release: "ID=ubuntu\nID_LIKE=debian\nVERSION_ID=\"24.04\"\n"}}
expect:
  refused: {where: m1, what: "would install containerd 2", remedy: install containerd 1.7}

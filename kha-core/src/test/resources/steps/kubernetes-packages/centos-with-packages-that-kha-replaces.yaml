cluster: {programs: folder}
given:
  w1:
    files:
      /etc/os-release: "ID=\"centos\"\nID_LIKE=\"rhel fedora\"\nVERSION_ID=\"7\"\n"
      /etc/yum.conf: "[main]\ngpgcheck=1\n[site]\nexclude=kubelet\n"
    packages: {kubelet: 1.36.2-1}
on: w1
expect:
  change: an update of the host could replace Kubernetes' binaries
  ops: [write /etc/yum.conf 0644]
  contents: {/etc/yum.conf: "[main]\nexclude=kubelet\ngpgcheck=1\n[site]\nexclude=kubelet\n"}

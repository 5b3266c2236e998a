cluster: {programs: folder}
given:
  w1:
    files:
      /etc/os-release: "ID=\"rocky\"\nID_LIKE=\"rhel centos fedora\"\nVERSION_ID=\"9.6\"\n"
      /etc/dnf/dnf.conf: "[main]\nexclude=kernel*,kubectl\nbest=True\n"
    packages: {kubeadm: 1.36.2-1, kubectl: 1.36.2-1, kubelet: 1.36.2-1}
on: w1
expect:
  change: an update of the host could replace Kubernetes' binaries
  ops: [write /etc/dnf/dnf.conf 0644]
  contents: {/etc/dnf/dnf.conf: "[main]\nexclude=kernel*,kubectl kubeadm kubelet\nbest=True\n"}

cluster: {programs: apt}
done: [m1]
but:
  m1:
    packages: {kubeadm: 1.36.2-1.1 held, kubectl: 1.36.2-1.1 held, kubelet: 1.36.1-1.1 held}
    files: {/var/lib/kha/node: "", /etc/kubernetes/kubelet.conf: x}
expect: satisfied # the kubelet waits for its drain

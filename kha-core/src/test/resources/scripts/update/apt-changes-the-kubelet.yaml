# A package of another name has brought a kubelet.
arguments: [apt]
files:
  /etc/kubernetes/kubelet.conf: ""
  /state/kubelet: "Kubernetes v1.34.3\n"
answers:
  kubelet --version: cat /state/kubelet
  dpkg --force-confold --configure -a:
  apt-get -q update: echo Hit:1 http://mirror.example.org/debian stable InRelease
  apt-get * upgrade: echo Kubernetes v1.33.4 >/state/kubelet
calls: [kubelet --version, dpkg *, apt-get -q update, apt-get * upgrade, kubelet --version]
exit: 1
output: the update has changed the kubelet from Kubernetes v1.34.3 to Kubernetes v1.33.4
after: {/state/kubelet: Kubernetes v1.33.4}
again: {exit: 0}

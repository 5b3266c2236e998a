# The runtime removes the files of the pods from before a boot, some seconds after it. What it leaves is damaged.
command: [{constant: NodeFilesWhole.FILES}]
files:
  /etc/kubernetes/kubelet.conf: "whole\n"
  /var/lib/cni/results/a-gone-eth0: ''
  /var/lib/cni/results/b-stays-eth0: ''
answers:
  awk *: now; echo $((5 + now))
tolerated: {awk *: without the time since the boot it looks only twice}
meanwhile: now; [ "$now" -lt 10 ] || rm -f /var/lib/cni/results/a-gone-eth0
calls: [...]
output: |-
  whole /etc/kubernetes/kubelet.conf
  damaged /var/lib/cni/results/b-stays-eth0
after: {/var/lib/cni/results/a-gone-eth0: null}

# A user's pods in kube-system run the binaries of the control plane, with files in /etc/kubernetes. Their processes come first.
files:
  /var/log/pods/kube-system_kube-scheduler-second_0b5e8f3a-6c1d-4e2f-9a7b-3c4d5e6f7a8b/kube-scheduler/0.log: "words of a user's pod\n"
start: |
  for each in etcd kube-{apiserver,controller-manager,scheduler}; do
    uid_of_pod=0b5e8f3a-6c1d-4e2f-9a7b-3c4d5e6f7a8b spawn "$each" --config=/etc/kubernetes/scheduler-config.yaml
  done

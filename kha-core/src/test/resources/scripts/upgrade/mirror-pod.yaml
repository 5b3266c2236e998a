# The former mirror pod of the scheduler is changed until it is gone.
use: apiserver-stays
functions: |
  master=m1
answers:
  kubelet --version: echo Kubernetes v1.36.2
  as_admin get pods --all-namespaces --field-selector spec.nodeName=m1,status.phase=Running *: |
    printf 'owner=%s\n' 'Node kube-apiserver-m1 1' 'Node kube-scheduler-m1 former' 'DaemonSet kube-proxy-x 2'
  as_admin -n kube-system patch pod kube-scheduler-m1 *: now; ((now < 2))
calls:
  - kubeadm version -o short
  - as_admin get pods *
  - kubeadm upgrade node
  - kubelet --version
  - 'as_admin -n kube-system patch pod kube-scheduler-m1 *"uid": "former"*"1"*'
  - 'as_admin -n kube-system patch pod kube-scheduler-m1 *"uid": "former"*"2"*'

# A run that was cut off has replaced the apiserver already. The former mirror pod of the scheduler is changed until it is gone.
use: apiserver-lingers
answers:
  kubeadm upgrade node: |
    echo '[upgrade/staticpods] Current and new manifests of kube-apiserver are equal, skipping upgrade'
    echo '[upgrade/staticpods] Moving new manifest to "/etc/kubernetes/manifests/kube-scheduler.yaml" and backing up old manifest'
  as_admin -n kube-system get pod kube-scheduler-m1 *: echo -n former
  as_admin -n kube-system patch pod kube-scheduler-m1 *: now; ((now < 2))
calls:
  - kubeadm version -o short
  - kubeadm upgrade node
  - as_admin -n kube-system get pod kube-scheduler-m1 *
  - 'as_admin -n kube-system patch pod kube-scheduler-m1 *"uid": "former"*"1"*'
  - 'as_admin -n kube-system patch pod kube-scheduler-m1 *"uid": "former"*"2"*'

# A run that was cut off has replaced the apiserver already.
use: apiserver-lingers
answers:
  kubeadm upgrade node: |
    echo '[upgrade/staticpods] Current and new manifests of kube-apiserver are equal, skipping upgrade'
    echo '[upgrade/staticpods] Moving new manifest to "/etc/kubernetes/manifests/kube-scheduler.yaml" and backing up old manifest'
calls: [kubeadm version -o short, kubeadm upgrade node]

# Only the apiserver whose manifest kubeadm has replaced is ended.
use: [worker, control-plane]
start: |
  finish kube-apiserver
  stubborn=yes static_pods
answers:
  kubeadm upgrade node: |
    echo '[upgrade/staticpods] Moving new manifest to "/etc/kubernetes/manifests/kube-apiserver.yaml" and backing up old manifest'
    printf 'last words'
calls: [kubeadm version -o short, kubeadm upgrade node, kill -KILL kube-apiserver]
output: Moving new manifest*last words

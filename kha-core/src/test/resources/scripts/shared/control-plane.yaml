# The static pods of the master m1. While a script sleeps, the kubelet starts those that have ended or have a new manifest,
# unless /state/kubelet-stopped exists. A program for which pod_works fails ends at once.
use: api
files:
  /etc/kubernetes/manifests/kube-apiserver.yaml:
    mode: 600
    text: |
      metadata:
        labels:
          component: kube-apiserver
      spec:
        containers:
        - command:
          - kube-apiserver
          - --client-ca-file=/etc/kubernetes/pki/ca.crt
          - --etcd-servers=https://10.0.0.11:2379
          image: registry.k8s.io/kube-apiserver:v1.36.2
  /etc/kubernetes/manifests/kube-controller-manager.yaml:
    mode: 600
    text: |
      metadata:
        labels:
          component: kube-controller-manager
      spec:
        containers:
        - command:
          - kube-controller-manager
          - --cluster-signing-cert-file=/etc/kubernetes/pki/ca.crt
          image: registry.k8s.io/kube-controller-manager:v1.36.2
  /etc/kubernetes/manifests/kube-scheduler.yaml:
    mode: 600
    text: |
      metadata:
        labels:
          component: kube-scheduler
      spec:
        containers:
        - command:
          - kube-scheduler
          - --kubeconfig=/etc/kubernetes/scheduler.conf
          image: registry.k8s.io/kube-scheduler:v1.36.2
  /var/lib/kubelet/: {}
  /var/log/pods/kube-system_kube-apiserver-m1_1/kube-apiserver/0.log: "last words of kube-apiserver\n"
  /var/log/pods/kube-system_kube-controller-manager-m1_1/kube-controller-manager/0.log: "last words of kube-controller-manager\n"
  /var/log/pods/kube-system_kube-scheduler-m1_1/kube-scheduler/0.log: "last words of kube-scheduler\n"
  /var/log/pods/kube-system_etcd-m1_1/etcd/0.log: "last words of etcd\n"
helpers: |
  pod_works() { true; } # PROGRAM MANIFEST
  static_pods() {
    local file program text line flags pid
    for file in /etc/kubernetes/manifests/*.yaml; do
      [ -e "$file" ] || continue
      program=${file##*/} program=${program%.yaml} text=$(<"$file") flags=()
      if running "$program" && [ "$text" = "$(<"/tmp/manifest-$program")" ]; then continue; fi
      finish "$program"
      echo "$text" >"/tmp/manifest-$program"
      while read -r line; do [[ $line != '- --'* ]] || flags+=("${line#- }"); done <<<"$text"
      if pod_works "$program" "$file"; then spawn "$program" "${flags[@]}"; fi
    done
  }
start: static_pods
meanwhile: '[ -e /state/kubelet-stopped ] || static_pods'
answers:
  as_master get --raw /readyz: |
    running kube-apiserver || { echo 'The connection to the server 10.0.0.11:6443 was refused' >&2; exit 1; }
    echo ok

# plan: give the new master's kubeconfigs all trusted CAs, and have controller-manager sign with $1
# effect: none: the master has only just joined
# kubeadm's join writes only the first CA of a bundle into kubeconfigs. It also has controller-manager sign with the bundle, and that
# would exit on becoming the leader.
trusted=$(trusting)
change() { for name in admin controller-manager scheduler; do edit "/etc/kubernetes/$name.conf" "$trusted"; done; }
guarded change
replace_pod kube-controller-manager edit /etc/kubernetes/manifests/kube-controller-manager.yaml "s|(--cluster-signing-cert-file=).*|\\1$1|"
replace_pod kube-scheduler

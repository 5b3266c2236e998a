# plan: stop the kubelet, and end scheduler, controller-manager and apiserver
systemctl stop kubelet
for program in kube-scheduler kube-controller-manager kube-apiserver; do end $program; done

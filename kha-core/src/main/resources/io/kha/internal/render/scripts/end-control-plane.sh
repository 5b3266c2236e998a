# plan: end scheduler, controller-manager and apiserver
for program in kube-scheduler kube-controller-manager kube-apiserver; do end $program; done

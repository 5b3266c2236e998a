# plan: bring the kubelet's kubeconfig to $1, and restart the kubelet; pods keep running
# effect: restart kubelet
stage=$1 keys=$2
pki=/var/lib/kubelet/pki
trusted=$(trusting)
guarded edit /etc/kubernetes/kubelet.conf "$trusted" # or a copy that other work has left could bring back the old CA
if [[ $stage = issue-new && $keys = *cluster-ca* ]]; then
  for pair in "$pki"/kubelet-*-kha.pem; do
    ln -sf "$pair" $pki/.kha-new
    mv $pki/.kha-new "${pair%kha.pem}current.pem"
  done
  sync $pki
  # Before 1.17 the first master has its certificate in the kubeconfig.
  edit /etc/kubernetes/kubelet.conf "s#(client-(certificate|key))-data: .*#\1: $pki/kubelet-client-current.pem#"
fi
restart_kubelet

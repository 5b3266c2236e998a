# plan: have the kubelet use its new certificates, and restart it; pods keep running
# effect: restart kubelet
pki=/var/lib/kubelet/pki
# The kubelet rotates a certificate only if the file of the current one is a link.
for use; do
  ln -sf "$pki/kubelet-$use-kha.pem" $pki/.kha-new
  mv $pki/.kha-new "$pki/kubelet-$use-current.pem"
done
sync $pki
# A certificate in the kubeconfig itself is never rotated. The first master has one there before 1.17.
edit /etc/kubernetes/kubelet.conf "s#(client-(certificate|key))(-data)?: .*#\1: $pki/kubelet-client-current.pem#"
systemctl try-restart kubelet

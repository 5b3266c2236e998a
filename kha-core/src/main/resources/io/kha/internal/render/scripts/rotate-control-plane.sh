# plan: bring kubeadm's certificates and kubeconfigs to $1, and restart $3..
stage=$1 keys=$2
shift 2
folder=/etc/kubernetes
kubeconfigs='' names='' signer=ca.crt
if [[ $keys = *cluster-ca* ]]; then
  kubeconfigs='admin.conf controller-manager.conf scheduler.conf'
  [ ! -e $folder/super-admin.conf ] || kubeconfigs+=' super-admin.conf'
  names="apiserver apiserver-kubelet-client $kubeconfigs"
  [ "$stage" = distrust-old ] || signer=rotation/signer.crt
fi
[[ $keys != *front-proxy-ca* ]] || names+=' front-proxy-client'

issue() { for name in $names; do renew "$name"; done; }
[ "$stage" != issue-new ] || guarded issue
for name in $kubeconfigs; do edit "$folder/$name" "$(trusting)"; done # after kubeadm, which writes one authority only

for program; do
  replace_pod "$program" edit "$folder/manifests/$program.yaml" "s|(--cluster-signing-cert-file=).*|\1$folder/pki/$signer|"
done

# plan: point the kubeconfigs at $1, and restart the components that used the former endpoint
# effect: restart kubelet
pointed="s|(server: ).*|\1https://$endpoint|"
within 60 "the API does not answer the node at $endpoint" lease
for name in admin super-admin kubelet controller-manager scheduler; do
  file=/etc/kubernetes/$name.conf
  [ -e $file ] || continue
  [[ $name = *admin ]] || ! grep -qF "$apiserver" $file || continue # some programs use their master's own apiserver
  edit $file "$pointed"
  case $name in
    admin) within 120 'the ConfigMap cluster-info cannot be changed' edit_cluster_info "$pointed" ;;
    kubelet) restart_kubelet ;;
    controller-manager | scheduler) replace_pod kube-$name ;;
  esac
done

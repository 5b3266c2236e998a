# plan: have kubeadm write its lost files again, and restart the kubelet
# effect: restart kubelet
# kubeadm fails on an empty file, and on half of a pair.
for file; do
  [[ $file != *.crt ]] || rm -f "$file" "${file%.crt}.key"
  [[ $file != *.conf ]] || rm -f "$file"
done
for file; do
  name=${file#/etc/kubernetes/}
  name=${name#*/}
  name=${name%.*}
  case $file in
    *.crt) phase certs "${name/\//-}" ;;
    *.conf)
      phase kubeconfig "$name"
      trusted=$(trusting)
      edit "$file" "$trusted" # kubeadm takes only the first CA of a bundle
      [ "$name" = admin ] || end "kube-$name" # its container has the former file mounted
      ;;
    */etcd.yaml)
      has_data || fail "etcd's data is gone, and a member without it would bootstrap an empty cluster: plan again"
      phase etcd local
      ;;
    *) phase control-plane "${name#kube-}" ;;
  esac
done
sync -f /etc/kubernetes
# After its own restart, a kubelet starts failed containers at once.
systemctl try-restart kubelet

# plan: end $1.. and kube-apiserver gently, and restart the kubelet
# effect: restart kubelet $1.. kube-apiserver
trap 'systemctl start kubelet' EXIT
systemctl stop kubelet
# These end while the apiserver serves on for its shutdown delay.
for program; do
  if old=$(process "$program"); then kill "$old" || true; fi
done
end kube-apiserver
for program; do end "$program"; done

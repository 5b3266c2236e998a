# plan: end the apiserver gently, and restart the kubelet
# A kubelet of another minor version replaces the static pods with two seconds of grace, which would cut requests off.
trap 'systemctl start kubelet' EXIT
systemctl stop kubelet
end kube-apiserver

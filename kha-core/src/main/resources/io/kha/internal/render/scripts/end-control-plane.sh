# plan: end $2.. gently, and $1 the kubelet
# effect: $1 kubelet $2..
[ "$1" = stop ] || trap 'systemctl start kubelet' EXIT
shift
systemctl stop kubelet
for program; do end "$program"; done

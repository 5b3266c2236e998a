# plan: stop the kubelet, and end $1..
systemctl stop kubelet
for program; do end "$program"; done

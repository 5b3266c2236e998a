# plan: restart the kubelet; for a new minor version, first stop the control plane gracefully
# effect: restart kubelet $1.. kube-apiserver
# The kubelet of a patch release keeps the static pods. The running process is asked, because its file has been replaced.
if pid=$(systemctl show --value -p MainPID kubelet) && was=$("/proc/$pid/exe" --version 2>/dev/null) &&
  [[ $was =~ v[0-9]+\.[0-9]+\. && $(kubelet --version) = *"${BASH_REMATCH[0]}"* ]]; then
  systemctl restart kubelet
  exit
fi
[[ $* != *etcd* ]] || await_quorum
trap 'systemctl start kubelet' EXIT
systemctl stop kubelet
# These end while the apiserver serves on for its shutdown delay. It uses etcd to its end.
for program; do
  if [ "$program" != etcd ] && old=$(process "$program"); then kill "$old" || true; fi
done
end kube-apiserver
for program; do
  if [ "$program" = etcd ] && ! (await_quorum); then
    trap - EXIT
    fail 'The kubelet stays stopped until then, because it would replace etcd'
  fi
  end "$program"
done

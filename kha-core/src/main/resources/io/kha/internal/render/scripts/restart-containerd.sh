# plan: restart containerd if it runs and takes its configuration; containers run on
# effect: restart containerd
state=$(systemctl show -p ActiveState -p KillMode -p NeedDaemonReload containerd.service)
# With a copy it ran before, and a boot has given it the new files.
[[ $state = *ActiveState=active* || -d ${kept:-} ]] || exit 0
said=$(containerd config dump 2>&1 >/dev/null) || fail "containerd refuses its configuration, so kha did not restart it with that: $said"
if [[ $state = *ActiveState=active* && $state != *KillMode=process* ]]; then
  tasks=$(ctr -n k8s.io tasks ls -q)
  [ -z "$tasks" ] || fail "containerd was not restarted, because its unit would stop the pods with it: give the unit KillMode=process"
fi
[[ $state != *NeedDaemonReload=yes* ]] || systemctl daemon-reload # the former unit may start an older program
systemctl reset-failed containerd.service
systemctl restart containerd.service
# containerd also starts with settings that keep its plugins for Kubernetes from loading.
within 60 'containerd does not answer after its restart' ctr plugins ls
failed=$(awk '$NF == "error" && ($1 ~ /\.cri\./ || $2 == "cri") { print $1 "." $2 }' <<<"$said")
[ -z "$failed" ] || fail "containerd cannot load $failed with its configuration: $(ctr plugins ls -d 'id~=^(cri|images|runtime)$' | grep Message)"

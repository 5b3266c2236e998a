# plan: restart the DaemonSets and Deployments of kube-system, flannel, Calico and Cilium
# effect: roll-system
# etcd's revision has gone back, so their watches would never see a change again (kubernetes#107457).
for namespace in kube-system kube-flannel tigera-operator calico-system calico-apiserver cilium; do
  within 120 "the API does not list the workloads of $namespace" as_master -n $namespace get daemonsets,deployments \
    -o 'jsonpath={range .items[*]}{.kind}/{.metadata.name}{"\n"}{end}'
  mapfile -t workloads < <(grep -E '^(DaemonSet|Deployment)/' <<<"$said")
  for workload in "${workloads[@]}"; do
    # The same value at a second run restarts nothing twice.
    within 60 "$workload in $namespace cannot be restarted" as_master -n $namespace patch "$workload" \
      -p "{\"spec\": {\"template\": {\"metadata\": {\"annotations\": {\"io.kha/restore-undone\": \"$1\"}}}}}"
  done
done

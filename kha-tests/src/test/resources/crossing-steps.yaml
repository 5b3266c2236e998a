# Every maintenance step and disruptive step of the standard recipe, for CrossingTest.
# Under a CrossingOperation: its plan must have these steps.
upgrade: [snapshot/upgrade, upgrade/images, upgrade/control-plane, upgrade/addons, upgrade/kubelet, drains/paced, drains/ended]
host-update: [upgrade/host]
containerd: [upgrade/containerd]
settings: [settings/control-plane, settings/kubelet, settings/addons, timer/set, timer/tried]
kubelet-state: [settings/kubelet-state]
addons: [addons/fields-noted, addons/objects-removed]
etcd-flags: [stacked/flags, stacked/flags-stored]
defragment: [etcd/shrunk]
encryption: [encryption/first, encryption/rewritten, encryption/ended]
encryption-on: [settings/control-plane, encryption/first, encryption/rewritten, encryption/ended]
hardening: [hardening/stacked, kubelet/certificate, settings/kubelet-certificate]
endpoint: [settings/endpoint, settings/former-vip]
replace-master: [host/identity, images/pulled, etcd/guarded, kubeadm/join-stacked, stacked/healthy, stacked/identity, leaving/etcd]
replace-worker: [leaving/drained, leaving/paced, leaving/nodes, leaving/reset]
repair: [repair/drained]
renew: [kubeadm/renewed]
lost-files: [node/configs, node/rewritten]
lost-nodes: [kubelet/registered, nodes/roles, repair/ended]
dead-master: [stacked/dead-members]
full-etcd: [etcd/defragmented, etcd/writable]
expired: [kubeadm/expired, kubelet/expired]
charts: [addons/pod-security, charts/objects-moved, charts/removed, charts/rendered, charts/spared, dns/settings]
runtime-settings: [host/proxy, nodes/marks, runtime/access-changed, runtime/settings-used]
adoption: [adopt/kube-proxy, adopt/node]
three-masters: [settings/endpoint, kubeadm/join-stacked]

not stopped, as they only check or wait:
  [addons/before-nodes, addons/installed, etcd/data, etcd/quorum, etcd/whole, kubelet/reports, leaving/checked, maintenance/allowed,
   nodes/listed, settings/kubelets-known, snapshot/upgrade-awaited, stacked/kind, stacked/next-etcd, upgrade/addons-spared,
   upgrade/kubelet-flags]
not stopped, as they answer an event:
  [charts/failed, hardening/undone, kubelet/certificate-read, node/files, settings/address, settings/dropped-files, settings/noted,
   settings/recovered, settings/stored, rotation/joined, rotation/keys, upgrade/dead-nodes]
not stopped on the layout of init, which lacks them:
  [binaries/control-plane-set, binaries/expired, binaries/flanneld-set, binaries/node-set, etcd/configured,
   etcd/identity, etcd/joined, etcd/unit, existing-etcd/files, hardening/modes-released, kubeadm/etcd-servers,
   kubeadm/etcd-servers-stored, leaving/routes, leaving/vip, runtime/docker-proxy, upgrade/runtime]
not stopped, as no operation has their settings:
  [charts/helm, charts/helm-removed, encryption/keys, host/originals, leaving/firewall, pki/linked, runtime/access,
   runtime/settings, settings/issuer]

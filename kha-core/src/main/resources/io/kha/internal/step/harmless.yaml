# Why operations that several steps share lose nothing, although they delete or overwrite. A step gives its own reasons in StepId.
# An operation of kha's steps that has no reason in either place is in the plan's `destroys`.
# An entry without `steps` holds for all steps. `*` stands for any text, but /var/lib/kha/backups and /var/lib/kha/originals
# are covered only by a pattern that spells them. A bare `*` is only for names that users or their distribution choose.

- why: kha made the file, has its name on it, and can make it again from the definition and the hosts
  ops: [write /run/kha*, write /etc/kha/*, write /usr/local/lib/kha/*, write /usr/local/sbin/kha-*, write /etc/kubernetes/kha-*,
    write /etc/systemd/*kha*, write /etc/sysctl.d/*kha*, write /etc/modules-load.d/kha*, write /etc/NetworkManager/*kha*, write /etc/apt/*/kha-*,
    write /etc/yum.repos.d/kha-*, write /etc/pki/rpm-gpg/kha-*, write /etc/cni/net.d/10-kha.conflist, write /etc/docker/kha-*]
- why: kha notes what it has done, or adds a copy under a name that is not taken
  ops: [write /var/lib/kha/*, write */member/kha-*]
- why: the note only says that the node keeps its binaries
  steps: [kubernetes/present, leaving/reset, reset/host, destroy/cluster]
  ops: [remove /var/lib/kha/adopted]
- why: the note only says that a piece of work has not ended
  ops: [remove /var/lib/kha/unfinished-*]
- why: the script or command only reads, waits, or adds something
  ops: [script await-node, script check-fields, script check-flags, script check-kubelet, script images-arrived, script keep-containerd,
    script pull-etcd, script pull-image, script pull-images, script request, script restore-try, script restore-write, script super-admin,
    run firewall-*cmd *--add-*, run ufw allow *, run semanage port -a *, run groupadd *, run useradd *]
- why: a program starts again, or reads its settings again; pods and data stay
  ops: [run systemctl reload *, run systemctl restart *, run docker restart kha-etcd, script end-control-plane, script restart-containerd,
    script restart-master, script restart-pod, script restart-running, script node-moved, script kubeconfig-users]
- why: kubeadm gives the field to each node that needs it
  ops: [script forget-resolver]
- why: the container is kha's, and has its data on the host
  ops: [container kha-*, run docker stop kha-*, run docker rm kha-*]

# Snapshots, and the copies of a host's own files. The timer and resets name their losses, below.
- why: a snapshot is added; those that go are the oldest of kha's own, beyond the number that is kept
  steps: [snapshot/upgrade, snapshot/rotation, snapshot/restore]
  ops: [script snapshot-keep]
- why: a file is copied only while it is not listed, and so before kha changes it; the list only grows
  steps: [host/originals, host/repositories, host/files, runtime/settings, runtime/settings-used, settings/control-plane, binaries/control-plane-set]
  ops: [write /var/lib/kha/originals, write /var/lib/kha/originals-*]
- why: the copies go last, after all files have been restored from them
  steps: [leaving/reset, reset/host, destroy/cluster]
  ops: [run rm -rf /var/lib/kha/cluster /var/lib/kha/originals /var/lib/kha/originals-*]

# The operating system
- why: the file is kha's own, and the definition no longer asks for it, or the work that needed it has ended
  steps: [host/claim, host/packages, host/proxy, host/swap, host/updated, system/modules, system/sysctl, system/ports, images/loaded,
    images/mirrors-used, runtime/access, runtime/access-changed, runtime/docker-proxy, runtime/settings, runtime/settings-used,
    kubernetes/packages, etcd/guarded, endpoint/absent-proxies, hardening/modes-released, hardening/undone, settings/kubelet-state,
    charts/helm-removed, runtime/programs, upgrade/runtime, upgrade/containerd, upgrade/host, upgrade/kubelet]
  ops: [remove /var/lib/kha/reset-begun, remove /var/lib/kha/restore-wiping, remove /var/lib/kha/pinned-images, remove /var/lib/kha/containerd-restart, remove /var/lib/kha/containerd-unread,
    remove /var/lib/kha/settings/*,
    remove /etc/kha/*, remove /etc/*/kha-*, remove /etc/*-kha*, remove /usr/local/lib/kha/helm]
- why: only kha's own lines change, or a line that keeps Kubernetes from running; the host's own bridge, and its containerd's
    configuration in a move from Docker, are copied first
  steps: [host/hosts, host/swap, host/selinux, images/mirrors, runtime/ready, runtime/access, runtime/access-changed, runtime/ipc,
    runtime/programs, runtime/settings, runtime/settings-used, upgrade/containerd, upgrade/kubelet, upgrade/runtime, binaries/docker-bridge]
  ops: [write /etc/hosts, write /etc/cloud/templates/hosts.*, write /etc/fstab, write /etc/selinux/config, write /etc/containerd/*,
    write /etc/docker/daemon.json]
- why: the kubelet's file of logins is a copy of kha's; the step refuses a host that has its own
  steps: [runtime/access, runtime/access-changed, upgrade/runtime]
  ops: [write */config.json, remove */config.json]
- why: a setting of the kernel that Kubernetes needs; no data depends on it
  steps: [host/sysctl, host/swap, host/selinux]
  ops: [sysctl net.*, sysctl vm.*, sysctl kernel.*, run swapoff -a, run setenforce 0, run setsebool *]
- why: a drop-in that kha has taken over is given back, and settings/dropped-files names any other that goes
  steps: [runtime/settings, runtime/settings-used]
  ops: [remove /etc/containerd/*]
- why: the rule is one that kha added, for a port or a host that the cluster no longer has
  steps: [host/firewall, host/hosts, leaving/firewall, system/ports, leaving/reset, reset/host, destroy/cluster]
  ops: [script distrust, run firewall-*cmd *--remove-*, run ufw delete allow *]
- why: packages and images are added or replaced by the wanted version; changed files of packages stay
  ops: [packages *, images *, script images-expected, script update]
- why: a program, or its unit, is replaced by the version that the definition asks for
  steps: [kubernetes/files, runtime/programs, etcd/program, etcd/next-program, binaries/programs, binaries/control-plane-set, binaries/node-set,
    binaries/flanneld-set, upgrade/containerd, upgrade/control-plane, upgrade/kubelet, upgrade/kubelet-flags, snapshot/upgrade,
    snapshot/rotation, snapshot/restore, backup/snapshot, timer/set, node/files, restore/prepared, binaries/control-plane, binaries/node,
    binaries/flanneld, binaries/expired, restore/tried]
  ops: [write /usr/bin/kube*, write /usr/bin/crictl, write /usr/local/*, write /opt/cni/bin/*, write /opt/kubernetes/bin/*, write /etc/systemd/system/kubelet.service*,
    remove /opt/kubernetes/bin/*, remove /usr/local/bin/etcd.new, remove /usr/bin/kubelet.next]
- why: only modes and owners change
  steps: [hardening/host, hardening/undone, hardening/stacked]
  ops: [run chmod *, run chown *, script etcd-user]

# Keys and certificates
- why: the step refuses a host that has other authorities or keys than the cluster's
  steps: [pki/authorities, pki/service-accounts, pki/linked, binaries/trust, kubeadm/join]
  ops: [write /etc/kubernetes/pki/*, write /etc/kubernetes/kubelet.conf, run ln -sfn * /etc/kubernetes/pki]
- why: a certificate, its key or a kubeconfig is replaced by a new one from the cluster's authorities
  steps: [renew/certificates, renew/control-plane, renew/node,
    pki/etcd-client, pki/etcd-members, etcd/renewed, binaries/certificates, binaries/kubeconfigs, binaries/expired, binaries/signed,
    binaries/control-plane-set, binaries/node-set, kubeadm/expired, kubeadm/renewed, kubelet/certificate, kubelet/expired, settings/kubelet,
    settings/kubelet-state, upgrade/control-plane]
  ops: [write /etc/kubernetes/pki/*, remove /etc/kubernetes/pki/*.crt, write */pki/kubelet*,
    remove */pki/kubelet*, script kubeconfig, script renew, script renew-admin, script renew-etcd, script renew-kubelet, script signer-first]
- why: a rotation drops a key only after its proof that nothing uses it, and keeps a snapshot with the old keys
  steps: [stage/begun, stage/cluster-ca, stage/front-proxy-ca, stage/etcd-ca, stage/service-accounts, stage/signing, stage/certificates,
    stage/tokens, stage/etcd, stage/control-plane, stage/nodes, stage/objects, stage/done, stage/cleared, stage/over, rotation/joined]
  ops: [write /etc/kubernetes/*, remove /etc/kubernetes/pki/*, write /etc/systemd/system/kube*, write */pki/kubelet*,
    write /var/lib/kubelet/config.yaml, remove /var/lib/kha/rotation*, script kubeconfig,
    script rotate-control-plane, script rotate-etcd, script rotate-joined, script rotate-kubelet, script rotate-tokens, patch */configmaps/cluster-info,
    patch */configmaps/extension-apiserver-authentication]
- why: a key goes only after each Secret is stored with another, and a restore has the keys of its backup
  steps: [settings/files, encryption/first, encryption/keys, encryption/rewritten, restore/serving, restore/undone]
  ops: [write /etc/kubernetes/pki/kha-encryption.yaml]
- why: it gets the one key that all masters have, and a new key is made only where no apiserver encrypts
  steps: [settings/files]
  ops: [write /etc/kubernetes/pki/kha-encryption.key]
- why: each Secret is stored again as it is
  steps: [encryption/keys, encryption/rewritten]
  ops: [script rewrite-secrets]

# etcd and the endpoint
- why: the host is about to be wiped, and only gives up a VIP
  ops: [script leave-endpoint]
- why: listing alarms changes no data
  ops: [script etcd-raft-snapshot]
- why: the member's keys stay; a member is taken out only if the others have a quorum with all its data
  steps: [etcd/joined, etcd/defragmented, etcd/shrunk, etcd/writable, leaving/etcd, leaving/drained, stacked/dead-members, stacked/flags,
    kubeadm/join-stacked, restore/quorum]
  ops: [script etcd-member, script etcd-space, script etcd-defragment, script etcd-flags, script etcd-patches]
- why: an earlier version of kha wrote these files for the package's unit, which kha's own unit replaces
  steps: [endpoint/keepalived, endpoint/nginx, endpoint/proxy, settings/former-vip]
  ops: [remove /etc/keepalived/*, remove /etc/systemd/system/*.d/50-kha.conf]
- why: nginx keeps its connections, and refuses a configuration that it cannot use
  steps: [endpoint/nginx, endpoint/proxy, settings/former-vip]
  ops: [script reload-nginx]
- why: the services are kha's own, and start again if the endpoint does not answer without them
  steps: [settings/former-vip]
  ops: [script release-endpoint, remove /etc/kha/*, remove /etc/systemd/system/kha-*, remove /usr/local/sbin/kha-apiservers]
- why: the member's settings follow from the definition, and the plan's diff shows what is replaced
  steps: [etcd/formed, etcd/configured, etcd/joined, etcd/unit]
  ops: [write /etc/etcd/etcd.conf]

# Kubernetes on the hosts
- why: kubeadm's files follow from the definition; what an interrupted run has left is made again
  steps: [kubeadm/init, kubeadm/join, kubeadm/join-control-plane, kubeadm/join-stacked, node/files, kubelet/driver]
  ops: [run *kubeadm init *, run *kubeadm join *, script kubeadm-join, script restore-addons, script put-back, write /var/lib/kubelet/*,
    remove /etc/kubernetes/*, remove /var/lib/kubelet/*, remove /var/lib/kha/control-plane, remove /var/lib/kha/node]
- why: only files are written that are missing or damaged, and the other half of such a certificate's pair
  steps: [node/configs, node/rewritten, upgrade/control-plane, upgrade/kubelet]
  ops: [script write-again, script signer-first, script renew-kubelet, write /var/lib/kubelet/*, write /etc/kubernetes/kubelet.conf, write /etc/kubernetes/pki/ca.crt,
    write /etc/containerd/config.toml]
- why: the settings follow from the definition, and a program that fails with them gets its former ones back
  steps: [settings/addons, settings/address, settings/control-plane, settings/endpoint, settings/files, settings/kubelet,
    settings/kubelet-certificate, settings/kubelet-state, kubelet/certificate-read, kubeadm/etcd-servers, kubeadm/etcd-servers-stored,
    settings/noted, stacked/flags, stacked/flags-stored, restore/serving, upgrade/addons, upgrade/control-plane, upgrade/kubelet]
  ops: [script set-control-plane, script set-dns, script set-endpoint, script set-kube-proxy, script set-kubelet, script set-names,
    script etcd-servers, script restore-config, script upgrade, script upgrade-addons, script store-validity,
    write /etc/kubernetes/files/*, write /etc/kubernetes/pki/audit-policy-*, remove /var/lib/kha/settings/*, run env * kubectl * replace *,
    script keep-node-restriction, script store-kubelet, patch */configmaps/kubeadm-config]
- why: the units and their settings follow from the definition
  steps: [binaries/control-plane, binaries/control-plane-set, binaries/node, binaries/node-set, binaries/flanneld, binaries/flanneld-set,
    binaries/expired, upgrade/kubelet, upgrade/control-plane, restore/serving, settings/kubelet-state]
  ops: [write /etc/systemd/system/*, write /etc/kubernetes/*, write /etc/sysconfig/flanneld, write /var/lib/kubelet/config.yaml]
- why: the step refuses to change a network that pods use
  steps: [binaries/flannel-network, binaries/docker-bridge]
  ops: [run *etcdctl * /coreos.com/network/config *, script docker-bridge]
- why: only routes to hosts that are no nodes any more are removed
  steps: [network/bridge, leaving/routes]
  ops: [run /usr/local/sbin/kha-pod-routes]

# The API
- why: only fields change that follow from the definition, or that restart the pods
  steps: [dns/replicas, dns/settings, dns/spread]
  ops: [patch */kube-system/deployments/coredns, patch */kube-system/deployments/kube-dns, patch */kube-system/configmaps/coredns,
    patch */kube-system/configmaps/kha-dns]
- why: only kha's annotation, the endpoint and the definition's settings change
  steps: [adopt/kube-proxy, kube-proxy/endpoint, kube-proxy/settings, cluster-info/endpoint]
  ops: [patch */kube-system/daemonsets/kube-proxy, patch */kube-system/configmaps/kube-proxy, patch */kube-public/configmaps/cluster-info]
- why: only a master's role changes, or kha's own annotations and cordon
  steps: [binaries/labels, restore/nodes, nodes/roles, drains/paced, drains/ended, leaving/paced, repair/ended, reset/paced]
  ops: [patch /api/v1/nodes/*]
- why: these are only kha's copies of a chart, its values and its rendering
  steps: [charts/helm, charts/rendered, chart-rendered, chart-repaired, chart]
  ops: [run rm -rf /run/kha/charts, script helm-index, script helm-render, remove /run/kha/rendered/*]

# These steps look at what they touch, and name a loss whenever there is one. That counts only for a step that is `Destructive`.
- why: named
  steps: [leaving/drained, repair/drained, reset/drained, runtime/docker-proxy, settings/kubelet-state, upgrade/containerd, upgrade/host, upgrade/kubelet, upgrade/runtime]
  ops: [script drain, script mark-repair, script uncordon, script leave-docker, script reboot-if-needed]
- why: named
  steps: [leaving/nodes, reset/nodes, nodes/marks]
  ops: [delete /api/v1/nodes/*, patch /api/v1/nodes/*]
- why: named
  steps: [leaving/reset, reset/host, destroy/cluster]
  ops: [script reset, script sysctl-back, script docker-bridge, run rm -rf /etc/kubernetes/files/*, write *, remove *] # system.files
- why: named
  steps: [restore/prepared, restore/stopped, restore/swapped, restore/restarted, restore/given-up, restore/undone, restore/done, restore/serving]
  ops: [script restore-alarms, script restore-prepare, script restore-swap, script restore-watchers, script restore-discard, script restore-undo,
    remove /etc/kha/etcd.env, remove /var/lib/kha/etcd-formed]
- why: named
  steps: [timer/set, timer/tried]
  ops: [script snapshot-now, remove /etc/kha/snapshots/untried, remove /etc/systemd/system/kha-snapshot.*, remove /etc/kha/snapshot-folders]
- why: named
  steps: [timer/set, timer/tried, leaving/reset, reset/host, destroy/cluster]
  ops: [run systemctl * kha-snapshot.*, run rm -rf --one-file-system /etc/kha/snapshots, run rm -rf --one-file-system /*/kha-*,
    run rm -rf --one-file-system */var/lib/kha/backups/timer*]
- why: named
  steps: [host/files, settings/dropped-files, settings/control-plane, binaries/control-plane-set]
  ops: [write *] # system.files
- why: named
  steps: [manifests-objects, chart-objects, network/flannel]
  ops: [patch *] # the objects of a user's manifest or chart
- why: named
  steps: [manifests, network/manifest, cloud/controller, addons/objects-removed]
  ops: [patch *, delete *] # the same
- why: named
  steps: [chart, charts/removed]
  ops: [script helm, script helm-objects]

# shellcheck shell=bash
# The repositories that the distribution does not have: Docker's, and Kubernetes' own, one a minor version.

need_docker() {
    local part
    for part in docker.io containerd runc tini; do need_part "$lab_suite" "$part"; done
    need_part sid containerd
    need_repository docker "$(containerd_version)" make_docker_packages
}

containerd_version() { "$(part sid containerd)/usr/bin/containerd" --version | grep -o '[0-9][0-9.]*[0-9]' | tail -n 1; }

# Debian's older containerd is there too, as Docker's repository has it: Kubernetes before 1.26 wants it.
make_docker_packages() {
    local tags='Conflicts: containerd, runc'
    containerd_package "$(part "$lab_suite" containerd)" 1.6.20
    containerd_package "$(part sid containerd)" "$(containerd_version)"
    rpm_programs docker "$(part "$lab_suite" docker.io)"
    package_file docker-ce-cli "$work/docker/usr/bin/docker" /usr/bin/docker
    rpm_close docker-ce-cli 20.10.24-3.el9
    package_file docker-ce "$work/docker/usr/sbin/dockerd" /usr/bin/dockerd
    package_file docker-ce "$work/docker/usr/sbin/docker-proxy" /usr/bin/docker-proxy
    package_file docker-ce "$(part "$lab_suite" tini)/usr/bin/tini-static" /usr/bin/docker-init
    rpm_close docker-ce 20.10.24-3.el9 "Epoch: 3
Requires: containerd.io >= 1.4.1, container-selinux, docker-ce-cli, iptables, systemd, tar
%pre
getent group docker >/dev/null || groupadd --system docker"
}

# containerd_package FOLDER VERSION: runc with the lab's own in front of it, as on all hosts of the lab.
containerd_package() {
    rpm_programs containerd.io "$1"
    package_file containerd.io "$lab_home/files/runc" /usr/bin/runc
    package_file containerd.io "$(part "$lab_suite" runc)/usr/sbin/runc" /usr/lib/kha-lab/runc
    rpm_close containerd.io "$2-3.1.el9" 'Requires: container-selinux, libseccomp
Provides: containerd, runc
Conflicts: containerd, runc'
}

# rpm_version VERSION: as upstream numbers its packages, before and after the repository moved.
rpm_version() { if at_least "$1" 1.24; then echo "$1-150500.1.1"; else echo "$1-0"; fi; }

need_kubernetes_rpms() {
    need_repository "$(minor "$version")" "$(stat -L -c '%n %s %Y' "$lab_cache/kubernetes/$(minor "$version")".*/node/*)" make_kubernetes_rpms "$(minor "$version")"
}

# make_kubernetes_rpms MINOR: every patch release that the cache has prepared.
make_kubernetes_rpms() {
    local node version number needs='iptables >= 1.4.21, kubernetes-cni, util-linux' config=10-kubeadm.conf
    at_least "${1#v}" 1.24 || needs+=', conntrack, ebtables, ethtool, iproute, socat'
    at_least "${1#v}" 1.11 || config=10-kubeadm-before-1.11.conf
    for node in "$lab_cache/kubernetes/$1".*/node; do
        version=${node%/node} number=$(rpm_version "${version##*/v}")
        package_file kubectl "$node/kubectl" /usr/bin/kubectl
        rpm_close kubectl "$number"
        package_file kubelet "$node/kubelet" /usr/bin/kubelet
        package_file kubelet "$lab_home/files/kubelet.service" /usr/lib/systemd/system/kubelet.service 644
        package_file kubelet '' /etc/kubernetes/manifests
        rpm_close kubelet "$number" "Requires: $needs"
        package_file kubeadm "$node/kubeadm" /usr/bin/kubeadm
        package_file kubeadm "$lab_home/files/$config" /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf 644
        sed -i 's#/etc/default/#/etc/sysconfig/#' "$work/kubeadm/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf"
        rpm_close kubeadm "$number" 'Requires: kubelet, kubectl, kubernetes-cni, cri-tools'
    done
    package_file kubernetes-cni '' /opt/cni/bin
    cp -a "$node/cni/." "$work/kubernetes-cni/opt/cni/bin/"
    rpm_close kubernetes-cni "$(rpm_version "${1#v}.0")"
    package_file cri-tools "$node/crictl" /usr/bin/crictl
    rpm_close cri-tools "$(rpm_version "${1#v}.0")"
}

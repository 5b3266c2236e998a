# shellcheck shell=bash
# Hosts of the RHEL family: the same Debian, dressed as Rocky Linux 9, with dnf, rpm and firewalld, and without what such hosts lack at first.

redhat_packages=(firewalld dnf dnf-plugins-core rpm policycoreutils-python-utils selinux-policy-default)
redhat_lacks=(keepalived nginx nginx-light nginx-common libnginx-mod-stream libnginx-mod-http-echo haproxy conntrack ethtool socat ebtables ipset ipvsadm
    iptables policycoreutils-python-utils busybox-static)

# redhat_files FOLDER..: what is in them, for recipes.
redhat_files() { (cd "$lab_home/files/redhat" && find "$@" -type f | sort | xargs tail -n +1); }

make_redhat() { over_base "$1" fill_redhat; }
fill_redhat() {
    apt_in "${redhat_packages[@]}" "$1"
    chroot "$1" dpkg --purge --force-depends "${redhat_lacks[@]}"
    rm -rf "$1"/usr/bin/{apt,apt-*,dpkg,dpkg-*,update-alternatives,deb-systemd-*} "$1"/usr/sbin/dpkg-* "$1"/etc/{apt,dpkg,debian_version} "$1"/var/{lib,cache}/apt "$1"/var/lib/dpkg "$1"/usr/lib/{apt,dpkg}
    cp -r "$lab_home/files/redhat/host/." "$1/"
    ln -s dnf "$1/usr/bin/yum"
    rm "$1"/usr/lib/python3/dist-packages/dnf-plugins/{local,show_leaves,versionlock,post-transaction-actions}.py # the family has these in other packages
    mv "$1/etc/selinux/default" "$1/etc/selinux/targeted"
    mv "$1/var/lib/selinux/default" "$1/var/lib/selinux/targeted"
    in_root "$1" systemctl --root=/ enable firewalld.service
    redhat_database "$1"
}

# redhat_database ROOT: the one empty package that Provides what the file system has already.
redhat_database() {
    local out=$1/tmp/rpm work=$1/tmp/work
    mkdir -p "$out" "$work"
    rpm_close rocky-release 9.6-1.el9 "$(cat "$lab_home/files/redhat/provided")"
    chroot "$1" rpm -i --justdb "/tmp/rpm/rocky-release-9.6-1.el9.x86_64.rpm"
    rm -rf "$out" "$work"
}

# node_redhat ROOT: the distribution's repository, and the key that signs it.
node_redhat() {
    mkdir -p "$1/etc/yum.repos.d" "$1/etc/sysconfig"
    install -D -m 644 "$repository_key" "$1/etc/pki/rpm-gpg/RPM-GPG-KEY-Rocky-9"
    printf '[baseos]\nname=Rocky Linux 9 - BaseOS\nbaseurl=%s/rocky/\ngpgcheck=1\ngpgkey=file:///etc/pki/rpm-gpg/RPM-GPG-KEY-Rocky-9\n' "$rpm_uri" >"$1/etc/yum.repos.d/rocky.repo"
}

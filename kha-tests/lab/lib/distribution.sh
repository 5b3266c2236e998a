# shellcheck shell=bash
# The packages of the distribution that hosts of the RHEL family say they are: Debian's programs under the family's names and paths.

distribution_parts=(conntrack iptables ethtool socat iproute2 curl keepalived nginx nginx-common libnginx-mod-stream haproxy chrony policycoreutils-python-utils)

need_distribution() {
    local part
    for part in "${distribution_parts[@]}"; do need_part "$lab_suite" "$part"; done
    need_repository rocky "$(uname -r)" make_distribution
}

make_distribution() {
    local kernel python
    from_debian conntrack-tools 1.4.7 conntrack 'Provides: conntrack'
    from_debian ethtool 6.1 ethtool
    from_debian socat 1.7.4.4 socat
    from_debian iproute 6.1.0 iproute2
    from_debian curl 7.88.1 curl
    from_debian keepalived 2.2.7 keepalived
    package_file haproxy '' /etc/haproxy/conf.d
    package_file haproxy '' /var/lib/haproxy
    from_debian haproxy 2.6.12 haproxy "$(with_user haproxy /var/lib/haproxy)"
    from_debian chrony 4.3 chrony "$(with_user chrony /var/lib/chrony)"
    python=/usr/lib/python3/dist-packages/seobject.py
    package_file policycoreutils-python-utils "$(part "$lab_suite" policycoreutils-python-utils)$python" $python 644
    from_debian policycoreutils-python-utils 3.4 policycoreutils-python-utils
    distribution_iptables
    distribution_nginx

    rpm_close ca-certificates 2024.2.69-1.el9
    rpm_close container-selinux 2.229.0-1.el9
    kernel=$(uname -r)
    rpm_close kernel-modules-extra "${kernel%%-*}-1.el9" "Provides: kernel-modules-extra-$kernel, kernel-modules-extra-uname-r = $(tr - _ <<<"$kernel")"
}

# from_debian PACKAGE VERSION PART [TAGS AND SCRIPTS]
from_debian() {
    rpm_programs "$1" "$(part "$lab_suite" "$3")"
    rpm_close "$1" "$2-1.el9" "${4:-}"
}

# with_user NAME HOME: the script that makes a system user before the files are there.
with_user() { printf '%%pre\ngetent passwd %s >/dev/null || useradd --system --user-group --home-dir %s --shell /sbin/nologin %s\n' "$1" "$2" "$1"; }

distribution_iptables() {
    local name
    rpm_programs iptables-nft "$(part "$lab_suite" iptables)"
    package_file iptables-nft '' /usr/lib/x86_64-linux-gnu
    cp -r "$(part "$lab_suite" iptables)/usr/lib/x86_64-linux-gnu/xtables" "$work/iptables-nft/usr/lib/x86_64-linux-gnu/"
    for name in {iptables,ip6tables}{,-save,-restore} ebtables{,-save,-restore} arptables{,-save,-restore}; do ln -sf xtables-nft-multi "$work/iptables-nft/usr/sbin/$name"; done
    rpm_close iptables-nft 1.8.9-1.el9 'Provides: iptables = 1.8.9, ebtables, arptables'
}

distribution_nginx() {
    local folder
    rpm_programs nginx "$(part "$lab_suite" nginx)"
    package_file nginx "$(part "$lab_suite" nginx-common)/etc/nginx/mime.types" /etc/nginx/mime.types 644
    for folder in /etc/nginx/conf.d /etc/nginx/default.d /usr/lib64/nginx/modules /usr/share/nginx/html /usr/share/nginx/modules /var/lib/nginx /var/log/nginx; do
        package_file nginx '' $folder
    done
    rpm_close nginx 1.22.1-1.el9 "$(with_user nginx /var/lib/nginx)"
    package_file nginx-mod-stream "$(part "$lab_suite" libnginx-mod-stream)/usr/lib/nginx/modules/ngx_stream_module.so" /usr/lib64/nginx/modules/ngx_stream_module.so
    rpm_close nginx-mod-stream 1.22.1-1.el9 'Requires: nginx = 1.22.1'
}

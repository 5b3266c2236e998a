# shellcheck shell=bash
# Real binaries that the lab cannot fetch. Where the cache has them, as kubernetes/extras/NAME-VERSION/, they replace the stand-ins.

extras=$lab_cache/kubernetes/extras

# newest_extra PREFIX: the last folder by version whose name begins so; nothing if there is none.
newest_extra() { { compgen -G "$extras/$1[0-9]*" || true; } | sort -V | tail -n 1; }

# real_etcd IMAGE: the folder of the release that the image's tag names, or else of the same minor version; nothing if there is none.
real_etcd() {
    local release=${1##*:}; release=${release%-*}
    if [ -d "$extras/etcd-$release" ]; then echo "$extras/etcd-$release"; else newest_extra "etcd-${release%.*}."; fi
}

# extras_state: text that changes when any of them does.
extras_state() { [ ! -d "$extras" ] || find -L "$extras" -type f -printf '%P %s %T@\n' | sort; }

# stand_ins VERSION..: what clusters of these releases run in the lab.
stand_ins() {
    local each image dns="files/dns.c"
    [ ! -x "$extras/coredns" ] || dns="$("$extras/coredns" -version | sed -n 1p) (files/dns.c before Kubernetes 1.21)"
    for each; do
        image=$(grep -s /etcd "$(version_folder "$each")/image-names") || fail "the cache does not have Kubernetes $each" "Fetch it: $0 programs $each"
        real_or "${image##*/}, the image of $each" "$(real_etcd "$image")" "Debian's etcd, with a shell"
    done
    real_or CoreDNS "$(newest_extra coredns-)" "$dns"
    real_or crictl "$(compgen -G "$extras/crictl" || true)" files/crictl
    real_or "containerd on the site" "$(newest_extra containerd-)" "Debian's"
    real_or "runc on the site" "$(newest_extra runc-)" "Debian's"
    real_or "CNI plugins on the site" "$(newest_extra cni-)" "Debian's"
    real_or pause '' files/pause.c
}

# real_or WHAT EXTRA STAND-IN
real_or() { if [ -n "$2" ]; then echo "$1: real, ${2##*/}"; else echo "$1: stand-in, $3"; fi; }

# shellcheck shell=bash
# What stands in for the Internet: a site that is laid out as the projects' own, with their kinds of checksum files, and a real registry.
# Both have the lab's programs, and are served at the gateway.
#
#   site/files/       dl.k8s.io/, github.com/, get.helm.sh/, charts/
#   site/versions     the versions of what is there besides Kubernetes, one "name: version" a line
#   site/registry/    the registry's storage

site=$lab_cache/site
site_port=8001
registry_port=5000
site_flannel_programs=$extras/flannel-0.28.11
site_router_programs=$extras/kube-router-2.12.1

# lab_site fill VERSION.. | on | off
lab_site() {
    case ${1:-}:$# in
        fill:1) usage ;;
        fill:*) need_root; site_fill "${@:2}" ;;
        on:1) change; need_up; site_on ;;
        off:1) change; need_up; service_stop site; service_stop registry ;;
        *) usage ;;
    esac
}

site_fill() {
    local each folder
    locked 8 "$site/lock"
    need skopeo curl
    need_part "$lab_suite" docker-registry
    need_part "$lab_suite" runc
    need_part "$lab_suite" containerd
    need_part sid containerd
    for each; do
        folder=$(version_folder "$each")
        [ -s "$folder/prepared" ] || fail "the cache does not have Kubernetes $each" "Fetch it: $0 programs $each"
        site_made "v$each" "$(cat "$folder/prepared") $(containerd_version)" site_kubernetes "$each"
    done
    site_made tools "$(stat -c '%n %s %Y' "$(part sid '')"*/usr/bin/*; extras_state)" site_tools
    [ ! -x "$site_flannel_programs/flanneld" ] || site_made flannel "$(stat -L -c '%s %Y' "$site_flannel_programs"/*)" site_flannel
    [ ! -x "$site_router_programs/kube-router" ] || site_made kube-router "$(stat -L -c '%s %Y' "$site_router_programs"/*)" site_router
    [ -z "${KHA_LAB_HELM_4:-}" ] || site_made helm "$(stat -L -c '%s %Y' "$KHA_LAB_HELM_4"; cat "$lab_home/files/web.yaml")" site_helm
}

# site_made NAME RECIPE COMMAND..: runs it, unless it has been run with this recipe.
site_made() {
    local stamp=$site/made-$1 recipe
    recipe=$({ echo "$2"; declare -f "$3" site_archive site_containerd site_nginx registry_push; } | digest_of -)
    [ "$(cat "$stamp" 2>/dev/null)" != "$recipe" ] || return 0
    long "filling the site with $1" "${@:3}"
    echo "$recipe" >"$stamp"
}

site_kubernetes() {
    local from out=$site/files/dl.k8s.io/release/v$1/bin/linux/amd64 program name short pairs=(); from=$(version_folder "$1")
    mkdir -p "$out"
    for program in "${kubernetes_programs[@]}" kubectl; do
        ln -f "$from/node/$program" "$out/"
        sha256sum <"$out/$program" | head -c 64 >"$out/$program.sha256"
    done
    if ! at_least "$1" 1.31; then # later kubeadms need no crictl
        name=crictl-v${1%.*}.0-linux-amd64.tar.gz
        site_archive "github.com/kubernetes-sigs/cri-tools/releases/download/v${1%.*}.0" "$name" "$name.sha256" "$from/node" crictl
    fi
    while read -r name; do
        short=${name##*/}
        pairs+=("$from/images/${short%:*}.tar" "${name#*/}")
    done <"$from/image-names"
    # containerd asks for a pause image of its own choice.
    for program in "$(part "$lab_suite" containerd)/usr/bin/containerd" "$(part sid containerd)/usr/bin/containerd" "$extras"/containerd-*/containerd; do
        [ ! -x "$program" ] || pairs+=("$from/images/pause.tar" "$("$program" config default | grep -om 1 'pause:[0-9.]*')")
    done
    site_nginx "$from/images/nginx.tar" "$site/nginx"
    registry_push "${pairs[@]}" "$site/nginx.tar" library/nginx:1.28 "$from/images/busybox.tar" busybox:1
    rm "$site/nginx.tar"
}

# site_nginx ARCHIVE ROOT: the lab's nginx as ROOT.tar, answering at port 80 as Docker Hub's does.
site_nginx() {
    rm -rf "$2"; mkdir -p "$2"
    tar -xOf "$1" layer.tar | tar -x -C "$2"
    echo 'user root; pid /var/lib/nginx/pid; error_log stderr; events {} http { access_log off; server { listen 80; return 200; } }' >"$2/etc/nginx/nginx.conf"
    image_pack "$2" "$2.tar" '["nginx","-g","daemon off;"]' "[$path_environment]" nginx:1.28
}

site_tools() {
    local work=$site/work etcd cni cni_folder containerd runc runc_folder real name out
    etcd=$("$(part sid etcd-server)/usr/bin/etcd" --version | sed -n 's/^etcd Version: //p')
    cni_folder=$(newest_extra cni-); cni=${cni_folder##*-}
    if [ -z "$cni_folder" ]; then
        cni_folder=$(part sid containernetworking-plugins)/usr/lib/cni
        cni=$(zcat "$(part sid containernetworking-plugins)"/usr/share/doc/*/changelog.Debian.gz | sed -n '1s/[^(]*(\([0-9.]*\).*/\1/p')
    fi
    containerd=$(containerd_version)
    runc_folder=$(newest_extra runc-); runc_folder=${runc_folder:-$(part "$lab_suite" runc)/usr/sbin}
    runc=$("$runc_folder/runc" --version | sed -n 's/^runc version \([0-9.]*\).*/\1/p')
    name=etcd-v$etcd-linux-amd64
    rm -rf "$work"; mkdir -p "$work/$name" "$work/bin"
    cp "$(part sid etcd-server)"/usr/bin/{etcd,etcdutl} "$(part sid etcd-client)/usr/bin/etcdctl" "$work/$name/"
    site_archive "github.com/etcd-io/etcd/releases/download/v$etcd" "$name.tar.gz" SHA256SUMS "$work" "$name"
    name=cni-plugins-linux-amd64-v$cni.tgz
    site_archive "github.com/containernetworking/plugins/releases/download/v$cni" "$name" "$name.sha256" "$cni_folder" .
    site_containerd "$(part "$lab_suite" containerd)/usr/bin" 1.6.20 # for tests that replace it
    site_containerd "$(part sid containerd)/usr/bin" "$containerd"
    real=$(newest_extra containerd-)
    [ -z "$real" ] || { containerd=${real##*-}; site_containerd "$real" "$containerd"; }
    out=$site/files/github.com/opencontainers/runc/releases/download/v$runc
    install -D "$runc_folder/runc" "$out/runc.amd64"
    (cd "$out" && sha256sum runc.amd64) | key_tool --clearsign >"$out/runc.sha256sum"
    gpgconf --homedir "$lab_cache/gpg" --kill all
    printf '%s: %s\n' etcd "$etcd" cni "$cni" containerd "$containerd" runc "$runc" >"$site/versions"
    rm -rf "$work"
}

# site_containerd FOLDER VERSION
site_containerd() {
    local name=containerd-static-$2-linux-amd64.tar.gz
    cp "$1"/{containerd,containerd-shim-runc-v2,ctr} "$site/work/bin/"
    site_archive "github.com/containerd/containerd/releases/download/v$2" "$name" "$name.sha256sum" "$site/work" bin
}

# site_flannel: flanneld and its plugin, under the names that kha takes by default, and those that its earlier releases took.
site_flannel() {
    make_image flannel "$site_flannel_programs" "$site/flannel" "$site/flannel.tar" flannel:0.28.11
    registry_push "$site/flannel.tar" flannel-io/flannel:v0.28.11 "$site/flannel.tar" flannel-io/flannel-cni-plugin:v1.10.0-flannel1 \
        "$site/flannel.tar" flannel-io/flannel:v0.27.4 "$site/flannel.tar" flannel-io/flannel-cni-plugin:v1.8.0-flannel1
    rm "$site/flannel.tar"
}

# site_router: kube-router, under the name that kha takes by default.
site_router() {
    make_image kube-router "$site_router_programs" "$site/kube-router" "$site/kube-router.tar" kube-router:2.12.1
    registry_push "$site/kube-router.tar" cloudnativelabs/kube-router:v2.12.1
    rm "$site/kube-router.tar"
}

# site_helm: Helm, and a repository with the chart web, which runs nginx.
site_helm() {
    local name; name=helm-$("$KHA_LAB_HELM_4" version --template '{{.Version}}' | grep -o '[0-9][0-9.]*' | head -n 1)
    install -D "$KHA_LAB_HELM_4" "$site/work/linux-amd64/helm"
    site_archive get.helm.sh "${name/-/-v}-linux-amd64.tar.gz" "${name/-/-v}-linux-amd64.tar.gz.sha256sum" "$site/work" linux-amd64
    mkdir -p "$site/work/web/templates"
    echo '{apiVersion: v2, name: web, version: 1.0.0}' >"$site/work/web/Chart.yaml"
    cp "$lab_home/files/web.yaml" "$site/work/web/templates/"
    "$KHA_LAB_HELM_4" package "$site/work/web" --destination "$site/files/charts"
    "$KHA_LAB_HELM_4" repo index "$site/files/charts"
    echo "${name/-/: }" >"$site/versions-helm"
    rm -rf "$site/work"
}

# site_archive FOLDER NAME CHECKSUMS FROM WHAT
site_archive() {
    mkdir -p "$site/files/$1"
    tar -C "$4" --owner=0 --group=0 -cf - "$5" | gzip -1 >"$site/files/$1/$2"
    (cd "$site/files/$1" && sha256sum "$2" >"$3")
}

# registry_config ADDRESS
registry_config() { printf 'version: 0.1\nlog: {level: warn}\nstorage: {filesystem: {rootdirectory: "%s"}}\nhttp: {addr: "%s"}\n' "$site/registry" "$1:$registry_port"; }
registry_program() { echo "$(part "$lab_suite" docker-registry)/usr/bin/docker-registry"; }

# registry_push ARCHIVE NAME ..: by a registry that runs for this alone, in a network of its own.
registry_push() {
    registry_config 127.0.0.1 >"$site/filling.yaml"
    # shellcheck disable=SC2016  # for the inner shell
    unshare --net bash -ec 'ip link set lo up
        "$1" serve "$2" &
        trap "kill $!" EXIT
        at=127.0.0.1:$3; shift 3
        curl -fsS --noproxy "*" --retry 30 --retry-delay 1 --retry-connrefused "http://$at/v2/"
        while [ $# -gt 0 ]; do skopeo --insecure-policy copy --dest-tls-verify=false "docker-archive:$1" "docker://$at/$2"; shift 2; done' \
        - "$(registry_program)" "$site/filling.yaml" "$registry_port" "$@"
}

site_on() {
    local url
    [ -s "$site/versions" ] || fail "the site is empty" "Fill it: $0 site fill $version"
    registry_config "$lab_gateway" >"$lab_state/registry.yaml"
    service_runs site || service_start site "$(layer base)/bin/busybox" httpd -f -vv -p "$lab_gateway:$site_port" -h "$site/files"
    service_runs registry || service_start registry "$(registry_program)" serve "$lab_state/registry.yaml"
    for url in "$site_port/" "$registry_port/v2/"; do
        inside curl -s -o /dev/null --noproxy '*' --retry 30 --retry-delay 1 --retry-connrefused "http://$lab_gateway:$url" ||
            fail "nothing answers at $lab_gateway:$url" "See site.log and registry.log in $lab_state"
    done
    print_pairs LAB_SITE "http://$lab_gateway:$site_port" LAB_SITE_FILES "$site/files" LAB_REGISTRY "http://$lab_gateway:$registry_port" \
        LAB_SITE_VERSIONS "$(cat "$site"/versions* | paste -sd, | sed 's/,/, /g')"
}

# lab_strip [NODE..]: these nodes, or all, have no container runtime afterwards. Their units find the lab's runc before one that is installed later.
lab_strip() {
    local node path=/usr/lib/kha-lab/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
    local nodes=${*:-$(all_nodes)}
    for node in $nodes; do
        ! is_vm "$node" || continue # it has none, and needs no other runc than a host's
        [ "$family" = redhat ] || node_ssh "$node" 'set -e; systemctl disable --quiet --now containerd
            rm /usr/sbin/runc; dpkg-divert --quiet --local --rename --remove /usr/sbin/runc
            dpkg --purge containerd runc >/dev/null
            rm -rf /etc/containerd /run/containerd /var/lib/containerd/* /usr/lib/systemd/system/containerd.service; systemctl daemon-reload' </dev/null
        # shellcheck disable=SC2016  # for the node's shell
        sed 's|^real=.*|real=$(PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin; command -v runc)|' "$lab_home/files/runc" |
            node_ssh "$node" 'mkdir -p /usr/lib/kha-lab/bin && cat >/usr/lib/kha-lab/bin/runc && chmod +x /usr/lib/kha-lab/bin/runc'
        # A boot forgets set-environment, and a power cut loses what is not synced.
        printf '[Manager]\nDefaultEnvironment=PATH=%s\n' "$path" |
            node_ssh "$node" "mkdir -p /etc/systemd/system.conf.d && cat >/etc/systemd/system.conf.d/kha-lab.conf && systemctl set-environment PATH=$path"
        disk_flush "$node"
    done
}

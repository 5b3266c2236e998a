# shellcheck shell=bash
# From conda-forge, by micromamba: CoreDNS, and Kubernetes for where the official archives are out of reach. Takes seconds.

conda_newest=1.34.3

# conda_takes VERSION: whether conda-forge has the version, as far as this machine can tell.
conda_takes() { command -v micromamba >/dev/null && conda "$1" "$lab_cache/build/none" --dry-run >/dev/null 2>&1; }

# conda VERSION FOLDER OPTION..
conda() {
    micromamba create --yes --prefix "$2" --override-channels --channel conda-forge "${@:3}" \
        "kubernetes-server=$1" "kubernetes-node=$1" "kubernetes-client=$1"
}

# kubernetes_from_conda VERSION: its programs into the cache; leaves $version.
kubernetes_from_conda() {
    local folder=$lab_cache/build/conda-$1
    rm -rf "$folder"
    long "fetching Kubernetes $1 from conda-forge" conda "$1" "$folder"
    kubernetes_from_folder "$folder/bin"
    rm -rf "$folder"
}

# need_coredns: a real CoreDNS among the extras, unless there is one. Without micromamba the clusters get a stand-in.
need_coredns() {
    local folder=$lab_cache/build/conda-coredns program=$lab_cache/kubernetes/extras/coredns
    [ ! -x "$program" ] && command -v micromamba >/dev/null || return 0
    rm -rf "$folder"
    long "fetching CoreDNS from conda-forge" outside micromamba create --yes --prefix "$folder" --override-channels --channel conda-forge coredns
    install -D "$folder/bin/coredns" "$program"
    rm -rf "$folder"
}

# shellcheck shell=bash
# The official server archive of a version, checked against the digest kept in this folder.

lab_digests=$lab_home/digests

known_digest() { awk -v version="$1" '$1 == version { print $2 }' "$lab_digests"; }
known_versions() { awk '/^[0-9]/ { print $1 }' "$lab_digests"; }

cached_versions() {
    local folder
    for folder in "$(version_folder '')"*; do ! has_programs "$folder" || echo "${folder##*/v}"; done
}

archive_url() { echo "$lab_mirror/v$1/kubernetes-server-linux-amd64.tar.gz"; }
reachable() { curl -fsSL --head --connect-timeout 10 --max-time 30 --retry 1 -o /dev/null "$1" 2>&1 | tail -n 1 >&2; }

# newest_of MINOR: of the versions on standard input; nothing if none is of it.
newest_of() { awk -v minor="$1." 'index($0, minor) == 1' | sort -V | tail -n 1; }

# kubernetes_of_minor MINOR: the newest release of it in the cache, else among the official archives, else on conda-forge. Leaves $version.
kubernetes_of_minor() {
    version=$(cached_versions | newest_of "$1")
    [ -z "$version" ] || return 0
    version=$(known_versions | newest_of "$1")
    if [ -n "$version" ] && reachable "$(archive_url "$version")"; then kubernetes_fetch
    elif conda_takes "$1"; then kubernetes_from_conda "$1"
    else
        fail "no release of Kubernetes $1 can be had: the cache has none, no archive with a known digest is in reach, and micromamba is missing or finds none" \
            "Give a folder with its server programs: --kubernetes FOLDER"
    fi
}

# kubernetes_fetch: the programs of $version into the cache, from the official archive or from conda-forge. Where neither has the version,
# another one is taken, which changes $version.
kubernetes_fetch() {
    local digest url reason archive
    digest=$(known_digest "$version")
    url=$(archive_url "$version")
    if [ -z "$digest" ]; then
        if conda_takes "$version"; then kubernetes_from_conda "$version"; return; fi
        fail "Kubernetes $version is not in the cache, and the lab knows no digest for its archive, so it will not fetch it" \
            "Give a folder with its server programs: --kubernetes FOLDER (kubernetes/server/bin of an unpacked kubernetes-server-linux-amd64.tar.gz)," \
            "or take a version that the lab knows: $(known_versions | paste -sd' '), or with micromamba one that conda-forge has"
    fi
    # apt takes its HTTP proxy for HTTPS too, but a mere package cache cannot serve that.
    [[ -z ${http_proxy:-} || -n ${https_proxy:-}${HTTPS_PROXY:-} ]] || ! https_proxy=$http_proxy reachable "$url" 2>/dev/null || export https_proxy=$http_proxy
    if ! reason=$(reachable "$url" 2>&1); then
        say "$url is out of reach ($reason)"
        kubernetes_instead
        return
    fi
    mkdir -p "$lab_cache/download"
    archive=$lab_cache/download/kubernetes-$version.tar.gz
    long "fetching $url" curl -fsSL --connect-timeout 10 --speed-time 60 --retry 3 --retry-all-errors -o "$archive" "$url"
    if ! digest_matches "$archive" "$digest"; then
        rm -f "$archive"
        fail "$url is not what it should be: its digest is not the one in $lab_digests" "Nothing of it was unpacked. Somebody on the way changed it, or the mirror is wrong."
    fi
    long "unpacking Kubernetes $version" archive_unpack "$archive" "$(version_folder "$version")"
    rm -f "$archive"
}

# kubernetes_instead: the same version from conda-forge or from source, or else the newest that can be had.
kubernetes_instead() {
    local cached; cached=$(cached_versions | sort -V | tail -n 1)
    if conda_takes "$version"; then kubernetes_from_conda "$version"; return; fi
    if [ "$version" = "$source_version" ]; then kubernetes_from_source; return; fi
    if at_least "${cached:-0}" "$conda_newest"; then version=$cached
    elif conda_takes "$conda_newest"; then kubernetes_from_conda "$conda_newest"
    elif at_least "${cached:-0}" "$source_version"; then version=$cached
    else
        version=$source_version
        kubernetes_from_source
    fi
    say "taking Kubernetes $version instead"
}

# digest_matches FILE DIGEST: SHA-512 or SHA-256, told apart by their length.
digest_matches() {
    local tool=sha512sum
    [ ${#2} != 64 ] || tool=sha256sum
    [ "$($tool "$1" | cut -d' ' -f1)" = "$2" ]
}

archive_unpack() {
    local new=$2.new members
    members=("${kubernetes_programs[@]/#/kubernetes/server/bin/}" kubernetes/server/bin/kubectl)
    rm -rf "$new"; mkdir -p "$new" "$2"
    tar -C "$new" --strip-components=3 --no-same-owner -xzf "$1" "${members[@]}"
    mv -f "$new"/* "$2/"
    rmdir "$new"
}

# shellcheck shell=bash
# Packages and repositories as hosts of the RHEL family take them, served beside the apt repositories.

rpm_repositories=$repository/rpm
rpm_uri=http://$lab_gateway:$lab_apt_port/rpm

# need_repository NAME RECIPE COMMAND..: the repository that COMMAND fills, made anew when its recipe has changed.
need_repository() {
    local name=$1 out=$rpm_repositories/$1 recipe; shift
    recipe=$({ echo "$1"; cat "$lab_home"/lib/{rpm,distribution,vendors}.sh; redhat_files .; cat "$repository_key"; } | digest_of -)
    [ "$(cat "$out/recipe" 2>/dev/null)" != "$recipe" ] || return 0
    long "making the RPM repository $name" make_repository "$out" "${@:2}"
    echo "$recipe" >"$out/recipe"
}

# make_repository FOLDER COMMAND..: signed by the key of the apt repositories. COMMAND packs into $out what it puts into $work.
make_repository() {
    local out=$1.new work=$1.work; shift
    rm -rf "$out" "$work"; mkdir -p "$out" "$work"
    "$@"
    rm -rf "$work"
    GNUPGHOME=$lab_cache/gpg rpmsign --define '_gpg_name kha lab' --define "__gpg $(command -v gpg)" --addsign "$out"/*.rpm
    createrepo_c --quiet "$out"
    key_tool --yes --armor --detach-sign -o "$out/repodata/repomd.xml.asc" "$out/repodata/repomd.xml"
    cp "$repository_key" "$out/repodata/repomd.xml.key"
    gpgconf --homedir "$lab_cache/gpg" --kill all
    replace_folder "$out" "${out%.new}"
}

# rpm_programs PACKAGE FOLDER: the programs of an unpacked Debian package.
rpm_programs() {
    local folder
    for folder in bin sbin; do
        mkdir -p "$work/$1/usr/$folder"
        cp -a "$2/usr/$folder/." "$work/$1/usr/$folder/" 2>/dev/null || true
        cp -a "$2/$folder/." "$work/$1/usr/$folder/" 2>/dev/null || true
        rmdir --ignore-fail-on-non-empty "$work/$1/usr/$folder"
    done
}

# rpm_close PACKAGE VERSION-RELEASE [TAGS AND SCRIPTS]: what lies in $work/PACKAGE, and in files/redhat/PACKAGE, as a package. With units it
# does as the family's do: the preset decides at the first installation, and an upgrade restarts what runs, but not the kubelet.
rpm_close() {
    local root=$work/$1 spec=$work/$1.spec units
    mkdir -p "$root"
    [ ! -d "$lab_home/files/redhat/$1" ] || cp -r "$lab_home/files/redhat/$1/." "$root/"
    units=$(find "$root/usr/lib/systemd/system" -maxdepth 1 -type f -printf '%f ' 2>/dev/null || true)
    {
        printf 'Name: %s\nVersion: %s\nRelease: %s\nSummary: %s, packed by the lab\nLicense: as its programs\nAutoReqProv: no\n' "$1" "${2%-*}" "${2##*-}" "$1"
        echo "${3:-}"
        [ -z "$units" ] || sed -e "s/UNITS/$units/" "$lab_home/files/redhat/units" | if [ "$1" = kubelet ]; then sed '/^%postun/,$d'; else cat; fi
        printf '%%description\n%s, packed by the lab.\n%%files\n' "$1"
        find "$root" -mindepth 1 \( ! -type d -o -empty \) \( -type d -printf '%%dir "/%P"\n' -o -path "$root/etc/*" -printf '%%config(noreplace) "/%P"\n' -o -printf '"/%P"\n' \)
    } >"$spec"
    rpmbuild -bb --quiet --buildroot "$root" --define "_topdir $work/top" --define "_rpmdir $out" --define '_rpmfilename %{NAME}-%{VERSION}-%{RELEASE}.%{ARCH}.rpm' \
        --define 'debug_package %{nil}' --define '__os_install_post %{nil}' --define '_build_id_links none' --define '_binary_payload w.ufdio' "$spec"
    rm -rf "$root" "$spec"
}

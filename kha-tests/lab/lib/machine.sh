# shellcheck shell=bash
# What the lab takes from Debian: packages for this machine, and single packages unpacked for the nodes.

# shellcheck disable=SC2016
installed() { [ "$(dpkg-query -W -f '${db:Status-Status}' "$1" 2>/dev/null)" = installed ]; }

missing_packages() { local package; for package; do installed "$package" || echo "$package"; done; }

# need PACKAGE..: install those that are missing.
need() {
    local missing; mapfile -t missing < <(missing_packages "$@")
    [ ${#missing[@]} = 0 ] || long "installing ${missing[*]}" install_packages "${missing[@]}"
}

# On Ubuntu, unattended upgrades often hold dpkg's lock, and needrestart would restart the user's services.
install_packages() {
    local install=(apt-get install -y -qq --no-install-recommends --no-remove -o DPkg::Lock::Timeout=300 "$@")
    export DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1
    if ! outside "${install[@]}"; then
        outside apt-get update -qq || true # one broken source of the user's need not be in the way
        outside "${install[@]}"
    fi
}

# adopt_apt_proxy: sudo drops the proxy's variables, so apt's configuration may be all that names it.
adopt_apt_proxy() {
    local http='' https=''
    eval "$(apt-config shell http Acquire::http::Proxy https Acquire::https::Proxy)"
    [[ $http != http* ]] || export http_proxy=${http_proxy:-$http}
    [[ $https != http* ]] || export https_proxy=${https_proxy:-${HTTPS_PROXY:-$https}}
}

# debian_uri: the Debian mirror that this machine itself uses, if debootstrap can read it too. Cloud images keep it in a list.
debian_uri() {
    local uri
    # shellcheck disable=SC2016  # apt's own way to name a field
    for uri in $(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Origin: Debian' 'Label: Debian'); do
        [[ $uri != mirror+file:* ]] || { uri=${uri%/}; uri=$(awk '/^https?:/ { print $1; exit }' "${uri#*:}"); }
        [[ ! $uri =~ ^https?: ]] || { echo "$uri"; return; }
    done
    echo http://deb.debian.org/debian/
}

# debian_keyring: the base's. For the base itself, Debian 12's release key: Ubuntu 22.04 has no key that still signs Debian.
debian_keyring() {
    local keyring; keyring=$(lab_suite=bookworm layer base)/usr/share/keyrings/debian-archive-keyring.gpg
    if [ ! -e "$keyring" ]; then
        keyring=$lab_cache/debian-12.gpg
        grep -v '^[-=]' "$lab_home/files/debian-12.asc" | base64 -d >"$keyring"
    fi
    echo "$keyring"
}

# private_apt SUITE COMMAND..: an apt tool with package lists of its own, for one suite. The machine's lists, packages, pins and hooks do not count.
private_apt() {
    local suite=$1 folder=$lab_cache/apt/$1 source; shift
    mkdir -p "$folder/lists/partial"
    source="[arch=amd64 target=Packages,Sources signed-by=$(debian_keyring)] $(debian_uri) $suite main"
    { echo "deb $source"; [ "$suite" != "$lab_suite" ] || echo "deb-src $source"; } >"$folder/sources.list"
    printf '#clear %s;\n' APT::Update APT::Default-Release >"$folder/apt.conf"
    outside "$1" -qq -c "$folder/apt.conf" -o Dir::Etc::sourcelist="$folder/sources.list" -o Dir::Etc::sourceparts=- -o Dir::State::lists="$folder/lists" \
        -o Dir::Etc::preferences=/dev/null -o Dir::Etc::preferencesparts=/dev/null -o Acquire::Retries=3 \
        -o Dir::State::status=/dev/null -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache= -o APT::Sandbox::User=root "${@:2}"
}

# part SUITE PACKAGE: the folder with that package's files, fetched and unpacked once.
part() { echo "$lab_cache/parts/$1/$2"; }

need_part() {
    [ -d "$(part "$1" "$2")" ] || long "fetching $2 from Debian $1" fetch_part "$1" "$2"
}

fetch_part() {
    local suite=$1 package=$2 folder; folder=$(part "$1" "$2")
    need_lists "$suite"
    rm -rf "$folder.new"; mkdir -p "$folder.new"
    ( cd "$folder.new" && private_apt "$suite" apt-get download "$package" && dpkg -x "$package"_*.deb . && rm "$package"_*.deb )
    mv "$folder.new" "$folder"
}

# fetch_for_base PACKAGE FOLDER: its archive, and those of its dependencies that the nodes' base lacks.
fetch_for_base() {
    need_lists "$lab_suite"
    rm -rf "$2.new"; mkdir -p "$2.new/partial"
    private_apt "$lab_suite" apt-get install --download-only --no-install-recommends -o Debug::NoLocking=true \
        -o Dir::State::status="$(layer base)/var/lib/dpkg/status" -o Dir::Cache::archives="$2.new" "$1"
    mv "$2.new" "$2"
}

# need_lists SUITE: package lists not older than a day.
need_lists() {
    local stamp=$lab_cache/apt/$1/updated
    if [ -z "$(find "$stamp" -mtime -1 2>/dev/null)" ]; then private_apt "$1" apt-get update --error-on=any; touch "$stamp"; fi
}

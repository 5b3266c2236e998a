# shellcheck shell=bash disable=SC2154 # root, lab, cache and more_releases are lib.sh's
# The commands of parts. Each runs in a shell of its own, which this ends.
unproven_status=77
unproven() { echo "not proven: $*"; exit $unproven_status; }

need_lab() {
  local why
  why=$(no_lab)
  [ -z "$why" ] || unproven "the lab cannot run here: $why"
}

need_release() { # VERSION|newest..
  local version
  need_lab
  for version; do
    if [ "$version" = newest ]; then newest_release >/dev/null; else can_have "$version"; fi ||
      unproven "Kubernetes $version cannot be had: $more_releases"
  done
}

hosts() { # [NAME=VALUE..] VERSION|newest CLASS..: each NAME is set as KHA_LAB_NAME
  while [[ $1 = *=* ]]; do export "KHA_LAB_$1"; shift; done
  need_release "$1"
  "$root/bin/lab-tests" proof "$@"
}

# Parts with the same name run on one lab if they follow each other. Each leaves a healthy cluster, and builds one if there is none.
shared() { # NAME COMMAND..
  export KHA_LAB_SHARED=$1
  "${@:2}"
}

fresh() { need_lab; "$lab" down; "$@"; } # COMMAND..: one that needs bare hosts

three_masters() { with_helm 4 upgrades 1.32.3 '1.33.4 1.34.3 1.34.0' "$1" WORKERS=2; } # TESTS

with() { # PROGRAM,.. COMMAND..
  local program
  for program in ${1//,/ }; do
    [ -x "$cache/kubernetes/extras/$program" ] || unproven "the lab cannot fetch $program: put it into $cache/kubernetes/extras"
  done
  "${@:2}"
}

with_older() { # VERSION COMMAND..: with a release from which a test takes a kubelet
  need_release "$1"
  export KHA_LAB_OLDER=$1
  "${@:2}"
}

from_conda() { # PACKAGE FOLDER/bin/PROGRAM OTHER-WAY: installs the package into the folder, unless the program is there
  [ -x "$2" ] || ! command -v micromamba >/dev/null ||
    micromamba create --quiet --yes --prefix "${2%/bin/*}" --override-channels --channel conda-forge "$1" || true # the next line says so
  [ -x "$2" ] || unproven "$1 cannot be had from conda-forge: install micromamba, or $3"
}

opentofu() {
  local example=$root/kha-examples/environments work=$root/target/opentofu
  PATH=$PATH:$cache/opentofu/bin
  command -v tofu >/dev/null || from_conda opentofu "$cache/opentofu/bin/tofu" "install OpenTofu"
  rm -rf "$work"
  mkdir -p "$work"
  cp "$example/main.tf" "$work"
  tofu -chdir="$work" apply -auto-approve >/dev/null
  tofu -chdir="$work" output -json | diff "$example/outputs.json" -
}

workflow() {
  PATH=$PATH:$cache/actionlint/bin
  command -v actionlint >/dev/null || from_conda actionlint "$cache/actionlint/bin/actionlint" "install actionlint"
  # If the page has no such block, actionlint fails on the empty input.
  awk '/^```/ { inside = /yaml other/; next } inside' "$root/docs/guides/operate/ci.md" | actionlint -
  actionlint "$root"/.github/workflows/*.yml
}

with_ansible() { # TEST
  PATH=$PATH:$cache/ansible/bin
  command -v ansible-inventory >/dev/null || from_conda ansible-core "$cache/ansible/bin/ansible-inventory" "install Ansible"
  have_java
  mvn -B -ntp -f "$root/pom.xml" -pl kha-tests -am -Dsurefire.failIfNoSpecifiedTests=false -DexcludedGroups= -Dtest="$1" test
}

with_helm() { # MAJOR,.. COMMAND..
  local major variable folder
  for major in ${1//,/ }; do
    variable=KHA_LAB_HELM_$major folder=$cache/helm/$major
    [ -n "${!variable:-}" ] || from_conda "kubernetes-helm=$major.*" "$folder/bin/helm" "name Helm $major in $variable"
    export "$variable=${!variable:-$folder/bin/helm}"
    [ -x "${!variable}" ] || unproven "$variable does not name a program"
  done
  "${@:2}"
}

with_s3() { # COMMAND..
  from_conda seaweedfs "$cache/seaweedfs/bin/weed" "put the program weed into $cache/seaweedfs/bin"
  from_conda rclone "$cache/rclone/bin/rclone" "put it into $cache/rclone/bin"
  export KHA_LAB_S3=$cache/seaweedfs/bin:$cache/rclone/bin
  "$@"
}

with_chart() { # COMMAND..
  export KHA_LAB_CHART=${KHA_LAB_CHART:-$cache/helm/kong-3.4.1.tgz}
  [ -e "$KHA_LAB_CHART" ] ||
    unproven "Kong's chart is missing: name it in KHA_LAB_CHART, or run: helm pull kong --repo https://charts.konghq.com --version 3.4.1 -d $cache/helm"
  "$@"
}

with_networks() { # COMMAND..
  local chart
  export KHA_LAB_NETWORKS=$cache/networks
  for chart in cilium-{1.19.6,1.20.0} tigera-operator-v{3.31.7,3.32.1} crd.projectcalico.org.v1-v3.32.1; do
    [ -f "$KHA_LAB_NETWORKS/$chart.tgz" ] || unproven "the lab cannot fetch $chart.tgz: put it into $KHA_LAB_NETWORKS"
  done
  "$@"
}

with_addons() { # COMMAND..
  local file
  export KHA_LAB_ADDONS=$cache/addons
  while read -r file; do
    [ -f "$KHA_LAB_ADDONS/$file" ] || unproven "the lab cannot fetch $file: put it into $KHA_LAB_ADDONS, as the lab's README says"
  done < <(sed -nE 's/.* ([a-z-]+)<(.*)\|(.*)>(\.tgz|\.yaml).*/\1\2\4\n\1\3\4/p' "$root/kha-tests/src/test/resources/popular-addons.yaml")
  "$@"
}

with_platform() { # COMMAND..
  export KHA_LAB_APPLICATIONS=$cache/applications
  [[ -f $KHA_LAB_APPLICATIONS/local-path-storage.yaml && -d $KHA_LAB_APPLICATIONS/images ]] ||
    unproven "the lab cannot fetch the add-ons of applications.yaml: put them into $KHA_LAB_APPLICATIONS, as the lab's README lists them"
  "$@"
}

with_cert_manager() { # COMMAND..
  local file
  export KHA_LAB_CERT_MANAGER=$cache/cert-manager
  for file in cert-manager-v1.21.1.tgz {controller,webhook,cainjector,startupapicheck}.tar; do
    [ -f "$KHA_LAB_CERT_MANAGER/$file" ] || unproven "the lab cannot fetch cert-manager: put $file into $KHA_LAB_CERT_MANAGER, as the lab's README says"
  done
  "$@"
}

with_command() { # COMMAND..: with the command's jar
  need_lab
  if [ -n "${KHA_LAB_CLASSPATH:-}" ]; then
    export KHA_LAB_LAUNCHER="-XX:+UseSerialGC -cp '$KHA_LAB_CLASSPATH' io.kha.cli.Main"
  else
    have_java
    mvn -B -q -f "$root/pom.xml" -pl kha-cli -am -Dmaven.test.skip package
    mkdir -p "$root/target"
    cp "$root/kha-cli/target/kha.jar" "$root/target/"
    export KHA_LAB_LAUNCHER="-jar '$root/target/kha.jar'"
  fi
  "$@"
}

with_service() { # COMMAND..: with the jar of the example service
  need_lab
  "$root/bin/service" --build
  "$@"
}

with_release() { # COMMAND..: with the files of bin/release
  need_lab
  "$root/bin/release" 99.0.0
  export KHA_LAB_LAUNCHER="-jar '$root/target/release-work/source/kha-cli/target/kha.jar'"
  "$@"
}

each_etcd() { # TESTS
  local etcd
  for etcd in "$KHA_LAB_ETCD"/3.*; do PATH=$etcd:$PATH simulated "$1"; done
}

with_etcd() { # COMMAND..
  local minor
  export KHA_LAB_ETCD=$cache/etcd
  for minor in 3.5 3.6 3.7; do
    [ -x "$KHA_LAB_ETCD/$minor/etcd" ] ||
      unproven "the lab cannot fetch etcd $minor: put etcd, etcdctl and etcdutl of its newest release into $KHA_LAB_ETCD/$minor"
  done
  "$@"
}

with_agent() { # NAME FILE,.. COMMAND..
  local file
  export KHA_LAB_NETWORK=$cache/networks/$1
  for file in ${2//,/ }; do
    [ -e "$KHA_LAB_NETWORK/$file" ] || unproven "the lab cannot fetch $1: put $file into $KHA_LAB_NETWORK, as the lab's README says"
  done
  "${@:3}"
}

real_cilium() { # TEST NAME=VALUE..
  need_lab
  install_packages bpftool
  with_agent cilium images,cilium-1.19.12.tgz,cilium-1.20.6.tgz with_helm 4 upgrades 1.33.4 1.34.3 "CiliumTest#$1" "${@:2}"
}

built_by() { # TOOL FILE..
  local file
  for file in "${@:2}"; do
    [ -e "$cache/$file" ] || unproven "the lab cannot fetch $1: put $file into $cache, as the lab's README says"
  done
  need_release 1.33.4 1.34.3
  trap '"$lab" down' EXIT
  KHA_BENCH_FROM=1.33.4 "$root/kha-tests/bench/peers/run" "$1" prepare build adopt
}

conformance() { # LAYOUT
  local folder=$cache/conformance/1.34
  [[ -x $folder/e2e.test && -x $folder/ginkgo && -d $folder/images ]] ||
    unproven "the lab cannot fetch the conformance tests: put e2e.test and ginkgo of Kubernetes 1.34 into $folder, and their images into its folder images, as the lab's README lists them"
  hosts CONFORMANCE="$folder" LAYOUT="$1" MASTERS=1 WORKERS=2 1.34.3 ConformanceTest
}

audited() { # COMMAND..
  local watcher
  watcher=$({ auditctl -s 2>/dev/null || true; } | sed -n 's/^pid //p') # not installed: none
  [ "${watcher:-0}" = 0 ] || unproven "an audit daemon is at work (process $watcher): stop it, this part needs the kernel's audit for itself"
  "$@"
}

upgrades() { # VERSION 'LATER VERSIONS' CLASS [NAME=VALUE..]
  local later
  read -ra later <<<"$2"
  need_release "${later[@]}"
  hosts "${@:4}" UPGRADES="$2" "$1" "$3"
}

newest_upgrade() { # CLASS [NAME=VALUE..]: to the newest release that can be had
  local later earlier
  need_lab
  later=$(newest_release) || unproven "no release of Kubernetes can be had: $more_releases"
  earlier=$(release_before "$later") || unproven "an upgrade to Kubernetes $later needs a release of the minor version before it: $more_releases"
  hosts "${@:2}" UPGRADES="$later" "$earlier" "$1"
}

life() { # CLASS [FAMILY]
  export KHA_LAB_FAMILY=${2:-debian} # first, so that the later release gets the packages of this family
  newest_upgrade "$1" MASTERS=1 WORKERS=2
}

quickstart() { # VERSION CLASS
  local log=$root/target/quickstart.out
  need_release "$1"
  mkdir -p "$root/target"
  "$lab" down
  trap '"$lab" down' EXIT
  "$root/bin/quickstart" --real --kubernetes "$1" >"$log" 2>&1 || { tail -30 "$log"; return 1; }
  echo "$(grep -cE '^[^ ]+ +Ready ' "$log") nodes Ready, $(grep ': no changes$' "$log")"
  "$root/bin/lab-tests" --here proof "$@"
}

other_machine() { need_release newest; "$root/kha-tests/lab/machines/$1"; } # TEST

released() { # COMMIT COMMAND..
  local old
  need_lab
  git -C "$root" cat-file -e "$1^{commit}" || unproven "this checkout lacks the commit $1: fetch its whole history"
  old=$(build_commit "$1")
  export KHA_LAB_RELEASED=$old
  "${@:2}"
}

half_done() { # COMMIT..: their simulated hosts must have the format of today's
  local old release work=$root/target/half-done half_done=(--source 25 "$root/kha-tests/src/test/resources/released/HalfDone.java.txt")
  build tests
  for release; do
    old=$(build_commit "$release")
    rm -rf "$work"
    java -cp "$old" "${half_done[@]}" begin "$work"
    java_run "${half_done[@]}" end "$work"
  done
}

real_fleet() {
  need_release newest
  "$lab" down
  trap '"$lab" down' EXIT
  "$lab" up --masters 1 --workers 0 --kubernetes "$(newest_release)"
  "$root/bin/fleet" --clusters 10 --lab
}

temporal_server() { # COMMAND..: gets --temporal with the address of a server that runs as long as it does
  local program=$cache/temporal/bin/temporal log=$root/target/temporal.log port=17233 end=$((SECONDS + 300))
  from_conda temporalio-cli "$program" "put the program temporal into ${program%/*}"
  while [ -n "$(ss -Hltn "sport = :$port")" ]; do port=$((port + 1)); done
  mkdir -p "$root/target"
  : >"$log" # that of an earlier run would tell of a start
  TEMPORAL_VERSION_CHECK_DISABLED=1 "$program" server start-dev --ip 127.0.0.1 --port $port --headless --disable-config-file --disable-config-env \
    --dynamic-config-value frontend.enableServerVersionCheck=false >"$log" 2>&1 &
  server=$!
  trap 'kill "$server"; wait "$server" || true' EXIT
  until grep -q "Server: .*:$port" "$log"; do
    if ! kill -0 "$server" || [ $SECONDS -ge $end ]; then die "Temporal's server did not start: see $log"; fi
    sleep 1
  done
  "$@" --temporal "127.0.0.1:$port"
}

simulated() { # TESTS OPTION..: TESTS as Maven's -Dtest takes them
  local class left_out
  have_java
  rm -rf "$root"/kha-*/target/surefire-reports
  mvn -B -ntp -f "$root/pom.xml" -pl kha-tests -am -Dsurefire.failIfNoSpecifiedTests=false -Dtest="$1" "${@:2}" test
  while read -r class; do
    compgen -G "$root/kha-*/target/surefire-reports/TEST-*.$class.xml" >/dev/null || die "the test $class did not run"
  done < <(grep -oE '[A-Z]\w+Test' <<<"$1")
  left_out=$(skipped)
  [ -z "$left_out" ] || unproven "$left_out"
}

sweep() { simulated "$1" -Dkha.stride=1; } # TESTS

# shellcheck shell=bash disable=SC2034 # its variables are for the scripts that source it
# Sourced by the scripts beside it: where things are, and how they are built.
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
lab=$root/kha-tests/lab/lab
cache=${KHA_LAB_CACHE:-$HOME/.cache/kha-lab}
short_run=(-XX:+UseSerialGC -XX:TieredStopAtLevel=1) # for a JVM that ends before optimizing would pay
no_commit=-Dkha.commit=unknown # for builds that tests use: a new commit in kha-core's jar would have the other modules compiled again
more_releases="give the lab a release's programs: $lab programs FOLDER"
command -v micromamba >/dev/null || more_releases="install micromamba, with which the lab takes releases from conda-forge, or $more_releases"
# Maven builds with the JDK of JAVA_HOME, so the scripts run that one too.
if [[ -n ${JAVA_HOME:-} && ! $JAVA_HOME/bin/java -ef $(command -v java) ]]; then PATH=$JAVA_HOME/bin:$PATH; fi

say() { printf '\n== %s\n' "$*"; }
die() { printf 'kha: %s\n' "$*" >&2; exit 1; }

# Runs a command with its output appended to a log, and a line that tells how long it takes. In the foreground, so that Ctrl-C reaches it.
timed() { # WHAT LOG COMMAND..
  local what=$1 log=$2 begun=$SECONDS status=0 ticker='' failed=''
  shift 2
  printf '%s: ' "$what"
  if [ -t 1 ]; then
    while sleep 1 && kill -0 $$ 2>/dev/null; do printf '\r%s: %d s' "$what" $((SECONDS - begun)); done &
    ticker=$!
    disown
  fi
  "$@" >>"$log" 2>&1 </dev/null || status=$? failed='failed after '
  [ -z "$ticker" ] || { kill "$ticker" 2>/dev/null || true; printf '\r%s: ' "$what"; }
  printf '%s%d s\n' "$failed" $((SECONDS - begun))
  return $status
}

# The same with a new log, whose end is shown when the command fails.
quietly() { # WHAT LOG COMMAND..
  : >"$2"
  timed "$@" || { tail -40 "$2" >&2; die "$1 failed; all of it is in $2"; }
}

lacks() { die "$1${SUDO_USER:+. If sudo hides yours, run: sudo env \"PATH=\$PATH\" \"JAVA_HOME=\$JAVA_HOME\" $0}"; } # MESSAGE

have_jdk() {
  local version
  [ -z "${JAVA_HOME:-}" ] || [ -x "$JAVA_HOME/bin/javac" ] || die "JAVA_HOME is $JAVA_HOME, which has no bin/javac: set it to JDK 25 or later, or unset it"
  version=$(java -fullversion 2>&1 | sed -nE 's/.*version "(1\.)?([0-9]+).*/\2/p') || true # starts no JVM
  [[ -n $version && -n $(command -v javac) ]] || lacks "no JDK found: install JDK 25 or later, and set JAVA_HOME to it"
  [ "$version" -ge 25 ] || lacks "$(command -v java) is Java $version, which is too old: install JDK 25 or later, and set JAVA_HOME to it"
}

# Checks the JDK and Maven. Asking Maven for its version takes half a second, so call this only before a build.
have_java() {
  local version
  have_jdk
  command -v mvn >/dev/null || lacks "no Maven found: install Maven 3.10 or later, and add its bin directory to the PATH"
  version=$(mvn -B --version 2>&1 | sed -nE 's/.*Apache Maven ([0-9.]+).*/\1/p') || die "Maven does not start: mvn --version says why"
  at_least "$version" 3.10 ||
    lacks "$(command -v mvn) is Maven $version, which is too old: install Maven 3.10 or later, and put its bin directory first on the PATH"
}

# The directory of the JDK that builds and runs kha.
jdk_home() { java -XshowSettings:properties -version 2>&1 | sed -n 's/^ *java\.home = //p'; }

# Under sudo, what is written to a user's clone has to stay theirs.
in_users_clone() { [[ $EUID = 0 && ${SUDO_USER:-root} != root && -n $(find "$root/." -maxdepth 0 -user "$SUDO_USER") ]]; }

as_user() { # COMMAND..
  if in_users_clone; then sudo -H -u "$SUDO_USER" env "PATH=$PATH" ${JAVA_HOME:+"JAVA_HOME=$JAVA_HOME"} "MAVEN_OPTS=${MAVEN_OPTS:-}" "$@"; else "$@"; fi
}

missing_packages() { # PACKAGE..
  local package
  for package; do [ "$(dpkg-query -Wf '${db:Status-Status}' "$package" 2>/dev/null)" = installed ] || echo "$package"; done
}

# Installs those of Debian's packages that are missing. No service starts by that, unless the machine has a policy of its own.
install_packages() (
  local package missing=() policy=/usr/sbin/policy-rc.d
  for package in $(missing_packages "$@"); do missing+=("$package"); done
  [ ${#missing[@]} -gt 0 ] || return 0
  if [ ! -e $policy ]; then
    trap 'rm -f /usr/sbin/policy-rc.d' EXIT
    printf '#!/bin/sh\nexit 101\n' >$policy
    chmod +x $policy
  fi
  apt-get -qq update
  DEBIAN_FRONTEND=noninteractive apt-get -qq install -y --no-install-recommends "${missing[@]}"
)

# Builds kha, and with `tests` the tests, unless all is older than the last build that ended well. Maven compiles the modules that changed.
# Leaves the class path in $classpath.
build() { # [tests]
  have_jdk
  local kinds=(main) skip=-Dmaven.test.skip
  [ -z "${1:-}" ] || kinds=(main tests) skip=-DskipTests
  if in_users_clone; then
    # shellcheck disable=SC2016 # for the user's shell
    as_user bash -euc '. "$0"; build "$1"' "$root/bin/lib.sh" "${1:-}"
  elif changed "${1:-main}"; then
    have_java
    build_begins
    quietly "building kha" "$root/target/build.log" mvn -B -f "$root/pom.xml" "$skip" "$no_commit" -Dkha.jar.skip package
    build_ended "${kinds[@]}"
  fi
  classpath=$root/kha-tests/target/classes:$(cat "$root/kha-tests/target/classpath")
}

# Builds an earlier commit in target/released, unless that was the last one built there, and prints its class path.
build_commit() { # COMMIT
  local old=$root/target/released module=kha-tests
  [ -f "$old/built-$1" ] || {
    rm -rf "$old" && mkdir -p "$old" && git -C "$root" archive "$1" | tar -x -C "$old" &&
      mvn -B -q -f "$old/pom.xml" -Dmaven.test.skip -Dspotless.check.skip package >&2 && touch "$old/built-$1"
  } || return
  [ -d "$old/$module" ] || module=kha-examples # which had the benchmarks before
  echo "$old/$module/target/classes:$(cat "$old/$module/target/classpath")"
}

# Makes a local Maven repository of links to what the usual one has of others.
repository_without_kha() { # FOLDER
  local repository=$1 usual=$HOME/.m2/repository
  rm -rf "$repository"
  mkdir -p "$usual"
  cp -al "$usual" "$repository" 2>/dev/null || { rm -rf "$repository"; cp -a "$usual" "$repository"; } # another disk takes no links
  rm -rf "$repository/io/kha"
  find "$repository" \( -name _remote.repositories -o -name resolver-status.properties \) -delete # Maven writes into these
}

changed() { # main|tests
  local sources=("$root"/{LICENSE,pom.xml} "$root"/kha-*/pom.xml "$root"/kha-*/src/main)
  [ "$1" = main ] || sources+=("$root"/kha-*/src/test)
  [ ! -f "$root/target/built-$1" ] || [ ! -s "$root/kha-tests/target/classpath" ] || [ ! -d "$root/kha-core/target/classes" ] ||
    [ -n "$(find "${sources[@]}" -newer "$root/target/built-$1" -print -quit)" ]
}

# What changes while a build runs is seen the next time; a build that fails leaves nothing that counts as built.
build_begins() { mkdir -p "$root/target"; rm -f "$root"/target/built-*; touch "$root/target/begun"; }
build_ended() { for kind; do cp -p "$root/target/begun" "$root/target/built-$kind"; done; }

# Brings the newest Kubernetes that can be had into the lab's cache, and prints its version. It is the one that the quickstart takes.
newest_release() { "$lab" programs; }

# Brings a release of the minor version before this one into the lab's cache, and prints its version. Fails if none can be had.
release_before() { "$lab" programs "1.$(($(cut -d. -f2 <<<"$1") - 1))"; }

# Whether the lab can have exactly this version. Where an archive is out of reach, the lab by itself would take another.
can_have() { [ "$("$lab" programs "$1")" = "$1" ]; }

# The folder of the newest Kubernetes in the lab's cache; nothing if there is none.
newest_cached() { { compgen -G "$cache/kubernetes/v*/kubeadm" || true; } | sed 's|/kubeadm$||' | sort -V | tail -n 1; }

at_least() { [ "$(printf '%s\n' "$2" "$1" | sort -V | head -n 1)" = "$2" ]; } # VERSION LEAST

# Says why the lab cannot run here; says nothing when it can.
no_lab() {
  command -v apt-get >/dev/null || { echo "it needs Debian or Ubuntu"; return; }
  [ "$(uname -m)" = x86_64 ] || { echo "it is made for x86_64"; return; }
  [ "$(id -u)" = 0 ] || echo "it needs root: use sudo"
}

java_run() { java -Dorg.slf4j.simpleLogger.defaultLogLevel=warn -cp "$classpath" "$@"; }

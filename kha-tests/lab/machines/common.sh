# shellcheck shell=bash
# For the tests beside it, which run the quickstart and the lab on machines that differ from this one.
set -euo pipefail
lab_home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
lab=$lab_home/lab checkout=${lab_home%/*/*}
# shellcheck source=/dev/null
. "$lab_home/lib/all.sh"

expect() { # WHAT WANTED GOT
    [ "$2" = "$3" ] || fail "FAILED: $1" "wanted: $2" "got:    $3"
    echo "ok    $1"
}

expect_line() { # WHAT PATTERN TEXT
    grep -qE -- "$2" <<<"$3" || fail "FAILED: $1" "no line matches: $2" "$3"
    echo "ok    $1"
}

# What kha asks a host for a diagnosis. The functions change nothing; the first argument names one.
set -euo pipefail

# list PATTERN..: prints size, time and path of the files that match.
list() {
  local IFS='' pattern each found=()
  for pattern; do
    for each in $pattern; do
      [[ ! -f $each || $each = *$'\n'* ]] || found+=("$each")
    done
  done
  [ ${#found[@]} = 0 ] || stat -L -c '%s %Y %n' -- "${found[@]}"
}

# last BYTES COMMAND..: prints the end of what a command says, also if it then hangs.
last() { timeout -k 2 20 "${@:2}" 2>&1 | tail -c "$1"; }

# distinct BYTES COMMAND..: the same without lines that differ from an earlier one only in numbers. They would crowd out what was said once.
distinct() {
  timeout -k 2 20 "${@:2}" 2>&1 | awk '{ form = $0; gsub(/[0-9][0-9a-f]*/, "", form) } !seen[form]++' | tail -c "$1"
}

"$@"

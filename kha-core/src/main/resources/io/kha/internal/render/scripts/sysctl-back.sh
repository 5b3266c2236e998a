# plan: give kernel settings their earlier values: $1..
# effect: sysctl-back
# The arguments are pairs of a setting's file and its value. A setting goes with its interface or module, and some cannot be taken back.
while [ $# -gt 0 ]; do
  [ ! -e "$1" ] || printf '%s\n' "$2" >"$1" || echo "$1 keeps its value until the next boot" >&2
  shift 2
done

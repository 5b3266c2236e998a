# plan: have kubeadm make the missing objects of $1 again
# The other arguments are the kinds of those objects. The rest stays as the user has it.
addon=$1
shift

put_back() {
  local objects
  objects=$(phase addon "$addon" --print-manifest) || return
  printf '%s\n---\n' "$objects" | awk -v kinds=" $* " '
    /^---/ { if (wanted) printf "---\n%s", text; text = ""; wanted = 0; next }
    /^kind: / { wanted = index(kinds, " " $2 " ") }
    { text = text $0 "\n" }' | system apply --server-side -f -
}

within 120 "$addon cannot be put back" put_back "$@"

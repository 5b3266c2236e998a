# plan: have every Secret stored with the encrypting key
# An apiserver stores an unchanged Secret again only if another key encrypted it. Secrets pass through a pipe, and through no file.
# `kubectl replace` would also note the whole Secret as last applied, and the owner's next apply would remove what controllers added.
apiserver=$1
ask() { as_admin --server "$apiserver" --request-timeout 60s "$@"; }

rewrite() {
  local errors
  errors=$({ ask -n "$1" get secrets -o json | ask patch -f - --type merge -p '{}' >/dev/null; } 2>&1) && return
  # A Secret that somebody deleted meanwhile needs no key. It may have been the last of its namespace.
  [ -n "$errors" ] && ! grep -vE '^(Error from server \(NotFound\)|error: no objects passed to patch|Warning:)' <<<"$errors"
}
namespaces() { ask get secrets --all-namespaces --no-headers | awk '{ print "in", $1 }' | uniq; }

within 120 'the API does not list the Secrets' namespaces
for namespace in $(sed -n 's/^in //p' <<<"$said"); do
  within 120 "Secrets in $namespace cannot be re-encrypted" rewrite "$namespace"
done

# plan: stop $1.., unless the new endpoint turns out to depend on that
# effect: stop $1..
# A DNS name or somebody's load balancer may lead to the former endpoint, and only a trial shows that.
names=("$@")
each() {
  local name
  for name in "${names[@]}"; do
    if [[ $name = *.service ]]; then systemctl "$1" "$name"; else docker "$1" "$name"; fi
  done
}
# shellcheck disable=SC2154 # HostScript sets the endpoint
within 60 "the API does not answer the node at $endpoint" lease
trap 'each start' EXIT
each stop
within 10 "the endpoint $endpoint does not answer without $* of this host, so that runs again. Point the endpoint at the apiservers themselves, or define the former endpoint again" lease
trap - EXIT

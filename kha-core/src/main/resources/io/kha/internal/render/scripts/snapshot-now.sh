# plan: have $1 take a snapshot of etcd now
# effect: none: the unit only takes a snapshot
# Through its unit, so that it runs as it does for the timer, and never beside another run.
systemctl restart "$1" || fail "the timer is set, but its snapshot has failed: $(timeout 10 journalctl --quiet --no-pager --output=cat --lines=8 "--unit=$1")"

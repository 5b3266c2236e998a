# plan: $1 $2
# Changes a member of etcd, which is known by its peer URL, unless that is done already. kha defines etcdctl for the host.
verb=$1 peer=$2

# hand_over MEMBER: a leader that is removed leaves an election behind, in which writes fail. The endpoints are members that stay.
hand_over() {
  local id client stays
  IFS=', ' read -r id _ _ _ client _ <<<"$1"
  [[ $(etcdctl endpoint status -w json) = *"\"leader\":$(printf %u "0x$id"),"* ]] || return 0
  IFS=', ' read -r _ stays _ <<<"$(etcdctl endpoint status)"
  etcdctl "--endpoints=$client" move-leader "$stays"
}

# etcd refuses a change until its members have been connected for five seconds, and a promotion until the learner has caught up.
# The list is read before each try, because a change may have been made although its answer was lost.
change() {
  local members member
  members=$(etcdctl member list) || return
  member=$(grep -F ", $peer," <<<"$members") || true
  case $verb in
    add) [ -n "$member" ] || etcdctl member add learner --learner "--peer-urls=$peer" ;;
    promote) [[ $member = *', false' ]] || etcdctl member promote "${member%%,*}" ;;
    remove) [ -z "$member" ] || { hand_over "$member"; etcdctl member remove "${member%%,*}"; } ;;
  esac
}
seconds=60
[ "$verb" != promote ] || seconds=540
within $seconds "etcd does not $verb the member at $peer" change

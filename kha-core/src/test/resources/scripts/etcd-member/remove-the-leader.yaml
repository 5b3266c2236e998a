# Its id does not fit a signed number. If the handover fails, the others elect a leader.
use: remove
files: {/state/leader: "16370737300631728200\n"}
answers:
  etcdctl --endpoints=https://10.0.0.12:2379 move-leader 8e9e05c52164694d: echo 10276657743932975437 >/state/leader
  etcdctl --endpoints=* move-leader *: |
    echo 'Error: strconv.ParseUint: parsing "": invalid syntax' >&2 && false
  etcdctl member remove e3308ad6cb643048: rm /state/members/m2 && echo 10276657743932975437 >/state/leader
calls:
  - etcdctl member list
  - etcdctl endpoint status -w json
  - etcdctl endpoint status
  - etcdctl --endpoints=https://10.0.0.12:2379 move-leader 8e9e05c52164694d
  - etcdctl member remove e3308ad6cb643048
after: {/state/members/m2: null, /state/leader: '10276657743932975437'}

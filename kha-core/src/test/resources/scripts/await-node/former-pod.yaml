# The scheduler still runs in the pod of the former kubelet.
use: master-answers
helpers: |
  wanted() { uids | head -n 2; }
calls: [kubelet --version, ...]
after: {/state/waited: ''}

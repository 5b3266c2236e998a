# The API does not show the scheduler as Ready.
use: master-answers
helpers: |
  shown() { uids | head -n 2; }
calls: [kubelet --version, ...]
after: {/state/waited: ''}

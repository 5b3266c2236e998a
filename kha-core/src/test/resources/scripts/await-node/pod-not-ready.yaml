# The API does not show the scheduler as Ready, and the scheduler fails its health check.
use: master-answers
helpers: |
  shown() { uids | head -n 2; }
answers:
  curl * https://127.0.0.1:10259/healthz: exit 22
calls: [kubelet --version, ...]
after: {/state/waited: ''}

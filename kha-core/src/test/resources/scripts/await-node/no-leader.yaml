# Nobody renews the lease.
use: master-answers
helpers: |
  lease() { echo 2026-01-01T00:00:00.000000Z 2026-01-02T00:00:00.000000Z; }
calls: [kubelet --version, ...]
after: {/state/waited: ''}

# The volume of a DaemonSet's pod does not fail the drain.
use: volume-in-use
answers:
  as_node get node w1 -o jsonpath={.status.volumesInUse[*]}: echo kubernetes.io/csi/disk^2
files: {/state/volume: null}
calls: [as_node get node w1 *, as_node get pods *, as_node get node w1 *volumesInUse*]

# The cordon is not marked as kha's, so it outlasts the maintenance.
use: ordinary
files: {/state/cordon: by an operator, /state/pods/bare: null}
calls: [as_node get node w1 *, as_node get pods *, as_node create --raw */web/eviction -f -, as_node get node w1 *volumesInUse*]
after: {/state/pods/web: null}

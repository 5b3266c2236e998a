use: ordinary
files: {/state/cordon: ''}
calls: [as_node get node w1 *ours=*]

use: ordinary
files: {/state/cordon: ''}
calls: [kubelet --version, as_node get node w1 *Ready=*, systemctl is-active *, as_node get node w1 *ours=*]

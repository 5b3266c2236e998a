use: ordinary
files: {/state/cordon: 'yes', /state/pods/bare: null, /state/pods/web: null, /state/volume: kubernetes.io/csi/disk^1}
meanwhile: now; ((now < 6)) || rm -f /state/volume
answers:
  as_node get node w1 -o jsonpath={.status.volumesInUse[*]}: |
    [ ! -e /state/volume ] || cat /state/volume
calls: [as_node get node w1 *, as_node get pods *, as_node get node w1 *volumesInUse*]
after: {/state/volume: null}

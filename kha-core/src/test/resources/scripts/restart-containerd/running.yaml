answers:
  systemctl show *: printf '%s\n' KillMode=process ActiveState=active
  systemctl restart containerd.service: ': >/state/restarted'
  systemctl reset-failed *: ''
  containerd config dump: echo version = 3
  ctr plugins ls: printf '%s\n' 'io.containerd.snapshotter.v1 zfs - error' 'io.containerd.grpc.v1 cri - ok'
calls: [systemctl show *, containerd config dump, systemctl reset-failed *, systemctl restart containerd.service, ctr plugins ls]
after: {/state/restarted: ''}

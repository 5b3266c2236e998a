use: running
answers:
  ctr plugins ls: echo io.containerd.cri.v1 runtime - error
  ctr plugins ls -d *: 'echo "Message: invalid plugin config"'
calls: [..., systemctl restart containerd.service, ...]
exit: 1
output: 'containerd cannot load io.containerd.cri.v1.runtime with its configuration: Message: invalid plugin config'
after: {/state/restarted: ''}

use: worker
answers:
  umount *: echo 'target is busy' >&2; exit 32
reliable:
  '*': the script fails anyway
calls: [..., umount --no-canonicalize /var/lib/kubelet/pods/1/volumes/data]
exit: 1
output: 'these volumes stay mounted, so nothing was deleted*/var/lib/kubelet/pods/1/volumes/data'
after:
  /state/kubelet: null

use: uninstall
answers:
  /opt/kha/helm uninstall *: echo 'level=WARN msg="skipping delete of resource because ownership could not be verified" kind=Widget name=one' >&2
calls: [/opt/kha/helm uninstall *]
exit: 1
output: [kind=Widget name=one, Helm has left the objects above]

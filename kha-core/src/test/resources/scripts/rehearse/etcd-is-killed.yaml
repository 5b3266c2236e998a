use: ordinary
files:
  /opt/etcd: {text: "#!/bin/bash\necho $$ >/tmp/server; kill -TERM $$\n", mode: '0755'}
answers:
  api get secrets *: |
    until [[ -s /tmp/server && ! -e /proc/$(</tmp/server) ]]; do sleep 0.1; done
    : >/tmp/server; exit 1
calls: [...]
exit: 1
output: "etcd was killed by a signal (status 143)"
after: {/run/rehearsal/*: {}}

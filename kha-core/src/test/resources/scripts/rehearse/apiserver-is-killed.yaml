use: ordinary
files:
  /opt/apiserver: {text: "#!/bin/bash\necho $$ >/tmp/server; kill -KILL $$\n", mode: '0755'}
answers:
  api get --raw *: |
    until [[ -s /tmp/server && ! -e /proc/$(</tmp/server) ]]; do sleep 0.1; done
    : >/tmp/server; exit 1
calls: [...]
exit: 1
output: "kube-apiserver was killed by a signal (status 137)"
after: {/run/rehearsal/*: {}}

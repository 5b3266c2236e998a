use: ordinary
files:
  /opt/apiserver: {text: "#!/bin/bash\necho $$ >/tmp/server; echo panic; exit 2\n", mode: '0755'}
answers:
  api get --raw *: |
    until [[ -s /tmp/server && ! -e /proc/$(</tmp/server) ]]; do sleep 0.1; done
    : >/tmp/server; exit 1
calls: [...]
exit: 3
output: "kube-apiserver does not start on the backup's data: panic"
after: {/run/rehearsal/*: {}}

cluster: {system: {files: {/etc/own/a.conf: "a\n"}}}
given:
  m1: {files: {/etc/own/a.conf: {text: "a\n", mode: "0640"}}}
expect:
  change: a file is missing or differs
  ops:
    - write /var/lib/kha/originals-bb62a4521b24e8e6 0640
    - write /var/lib/kha/originals 0600
    - write /var/lib/kha/settings/files 0600
    - write /etc/own/a.conf 0644
  later: [/var/lib/kha/originals-bb62a4521b24e8e6]

cluster: {system: {files: {/etc/own/a.conf: "a\n"}}}
expect:
  change: a file is missing or differs
  ops: [write /var/lib/kha/settings/files 0600, write /etc/own/a.conf 0644]
  contents: {/var/lib/kha/settings/files: "/etc/own/a.conf\n", /etc/own/a.conf: "a\n"}

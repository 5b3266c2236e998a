cluster: {system: {files: {/etc/own/a.conf: "a\n"}}}
given:
  m1: {files: {/etc/own/a.conf: "a\n", /var/lib/kha/settings/files: {text: "/etc/own/a.conf\n", mode: "0600"}}}
expect: satisfied

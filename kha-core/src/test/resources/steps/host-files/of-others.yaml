cluster: {system: {files: {/etc/own/a.conf: "a\n"}}}
given:
  m1: {files: {/etc/own/a.conf: "b\n"}}
expect:
  refused: {where: m1, what: "did not write: /etc/own/a.conf", remedy: move the file away}

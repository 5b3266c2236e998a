given:
  m1: {files: {/var/lib/kha/cluster: "test\n"}}
expect:
  refused: {where: m1, what: the host belongs to the cluster "test", remedy: "if this is that cluster, write its name in the definition: test; otherwise use another host, or take this one out"}

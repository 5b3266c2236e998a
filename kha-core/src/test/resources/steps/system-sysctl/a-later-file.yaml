cluster: {system: {sysctl: {vm.swappiness: 1, vm.max_map_count: 262144}}}
given:
  m1: {files: {/etc/sysctl.d/99-own.conf: "vm.max_map_count = 1\n", /etc/sysctl.d/zzz.conf: "vm.swappiness = 9\n"}}
expect:
  refused: {where: m1, what: give vm.swappiness another value, remedy: sort after}

cluster: {system: {packages: [cryptsetup], debian: [nfs-common], rhel: [nfs-utils]}}
given:
  m1: {files: {/etc/os-release: "ID=arch\n"}}
expect:
  refused: {where: m1, what: the host runs arch, remedy: install the packages yourself}

cluster: {system: {packages: [cryptsetup], debian: [nfs-common], rhel: [nfs-utils]}}
given:
  m1: {files: {/etc/os-release: "ID=\"rocky\"\nVERSION_ID=\"9.6\"\n"}}
expect:
  change: "packages are missing: cryptsetup, nfs-utils"
  ops: [dnf install cryptsetup nfs-utils]

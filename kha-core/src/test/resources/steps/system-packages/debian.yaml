cluster: {system: {packages: [cryptsetup], debian: [nfs-common], rhel: [nfs-utils]}}
given:
  m1: {packages: {cryptsetup: 2.6.1}}
expect:
  change: "packages are missing: nfs-common"
  ops: [apt install nfs-common]

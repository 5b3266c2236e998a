kubernetes: 1.36.2
endpoint: {vip: 10.0.0.10}
network: {flannel: 10.244.0.0/16}
system:
  files:
    /usr/local/bin/greet: {file: greet, mode: "0755"}
addons:
  install:
    # Windows sorts the two files of this directory the other way round.
    - {name: tools, manifests: tools}
    - {name: shop, chart: shop, values: values.yaml}

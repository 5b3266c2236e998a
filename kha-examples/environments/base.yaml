kubernetes: 1.37.4
network: {flannel: 10.244.0.0/16}
endpoint: nodeProxy
etcd: {stacked: true}
addons:
  install:
    - name: shop
      chart: oci://registry.example.org/charts/shop
      version: 2.4.0
      values: {replicas: 3, currency: EUR}

extends: base.yaml
name: staging
masters: [10.1.0.11]
workers: [10.1.0.21]
addons:
  install:
    - {name: shop, version: 2.5.0, values: {replicas: 1}}

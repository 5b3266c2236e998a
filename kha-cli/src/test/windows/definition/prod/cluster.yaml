extends: ../base/base.yaml
name: prod
masters: [10.0.0.11, 10.0.0.12, 10.0.0.13]
workers: [10.0.0.21]

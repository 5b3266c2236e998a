extends: [base.yaml, outputs.json]
name: prod

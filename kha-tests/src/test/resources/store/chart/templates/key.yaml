apiVersion: v1
kind: Secret
metadata: {name: ledger-key}
data: {key: {{ randAlphaNum 16 | b64enc }}}

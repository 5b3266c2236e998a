# Objects with each form of number, escape and null that counts for a digest.
apiVersion: v1
kind: ConfigMap
metadata: {name: escapes, creationTimestamp: null, annotations: []}
data:
  controls: "\0\a\b\t\n\v\f\r\x0e\e\x1f\x7f\x85\xa0"
  "separators\L": "\L\P \\u001B"
  html: "<a href='/x?a=1&b'>\"\\"
  wide: "\xfc\u4e16\U0001F600"
  empty: null
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: things.example.org}
spec:
  group: example.org
  names: {kind: Thing, plural: things}
  versions: [{name: v1, schema: {openAPIV3Schema: {default: null, maximum: 1.0e+3, enum: [null, 0.5, "\e"]}}}]
status: null
---
apiVersion: example.org/v1
kind: Thing
metadata: {name: numbers, labels: null}
spec:
  whole: [0, -0, 017, 2147483648, 9223372036854775807, 18446744073709551615, 2.0, -0.0, 1e20]
  decimal: [0.1, 1.50, 0.00001, 12345678.9, 1e21, -1.5e300]
  other: {1: yes, kept: null, lists: [[], {}, null]}
---
apiVersion: v1
kind: Secret
metadata: {name: secret}
stringData: {a: "b=\e", c: null}
---
apiVersion: v1
kind: Service
metadata: {name: ports}
spec: {ports: [{protocol: null, port: 80}, {port: 53, protocol: UDP}]}

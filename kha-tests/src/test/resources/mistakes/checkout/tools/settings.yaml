# The cluster had this one before.
apiVersion: v1
kind: ConfigMap
metadata: {name: settings, namespace: default}
data: {release: "RELEASE"}

# The tab after "spec:" is meant. Helm takes it, and a strict reader of YAML does not.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: uploads}
spec:	
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Mi}}

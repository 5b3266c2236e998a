# kubeadm has made this one.
apiVersion: v1
kind: ConfigMap
metadata: {name: coredns, namespace: kube-system, labels: {team: tools}}

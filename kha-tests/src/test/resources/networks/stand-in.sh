#!/bin/sh
# Stands in for the programs that the charts of Cilium and Calico start, under their names. It does what kha depends on: an agent takes
# its settings and the API's address only when it starts, and is ready once its node has a network. Pods get a bridge, and Services a
# real kube-proxy. Calico's operator writes defaults into the Installation, and makes the agents' DaemonSet some seconds after a change.
set -eu
trap exit TERM
pause() { sleep "$1" & wait; }
healthy() { busybox httpd -p "127.0.0.1:$1" -h /www; }

agent() { # NODE CONFIGURATION SERVICES
  until nodes=$(kubectl get nodes -o 'jsonpath={range .items[*]}{.metadata.name} {.spec.podCIDR} {.status.addresses[0].address}{"\n"}{end}'); do pause 1; done
  echo "$nodes" | while read -r name pods address; do
    if [ "$name" != "$1" ]; then
      ip route replace "$pods" via "$address"
    else
      printf '{"cniVersion": "0.3.1", "name": "lab", "plugins": [{"type": "bridge", "bridge": "cni0", "isDefaultGateway": true,
        "hairpinMode": true, "ipam": {"type": "host-local", "subnet": "%s"}}]}\n' "$pods" >"/host/etc/cni/net.d/$2"
    fi
  done
  [ "$3" != true ] || kube-proxy --proxy-mode=nftables --hostname-override="$1" --cluster-cidr=10.244.0.0/16 --conntrack-max-per-core=0 \
    --conntrack-tcp-timeout-established=0 --conntrack-tcp-timeout-close-wait=0 &
}

calico_objects() { # VERSION DATAPLANE HOST PORT
  address=
  [ -z "$3" ] || address=", {name: KUBERNETES_SERVICE_HOST, value: '$3'}, {name: KUBERNETES_SERVICE_PORT, value: '$4'}"
  cat <<END
---
{apiVersion: v1, kind: Namespace, metadata: {name: calico-system, labels: {pod-security.kubernetes.io/enforce: privileged}}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: calico-node, namespace: calico-system}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: calico-node},
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: tigera-operator},
  subjects: [{kind: ServiceAccount, name: calico-node, namespace: calico-system}]}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: calico-node, namespace: calico-system}
spec:
  selector: {matchLabels: {k8s-app: calico-node}}
  template:
    metadata: {labels: {k8s-app: calico-node}}
    spec:
      hostNetwork: true
      serviceAccountName: calico-node
      tolerations: [{operator: Exists}]
      volumes: [{name: cni, hostPath: {path: /etc/cni/net.d}}]
      containers:
        - name: calico-node
          image: quay.io/calico/node:v$1
          command: [calico-node, '$2']
          env: [{name: NODENAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}$address]
          securityContext: {privileged: true}
          volumeMounts: [{name: cni, mountPath: /host/etc/cni/net.d}]
          readinessProbe: {httpGet: {host: 127.0.0.1, port: 9099, path: /healthz}, periodSeconds: 2}
END
}

operator() {
  case $TIGERA_OPERATOR_INIT_IMAGE_VERSION in v1.40.*) version=3.31.7 ;; *) version=3.32.1 ;; esac
  while pause 12; do
    network=$(kubectl get installation default -o 'jsonpath={.spec.calicoNetwork}') || continue
    case $network in
      *blockSize*) ;;
      *) kubectl patch installation default --field-manager=operator --type=json -p '[{"op": "add", "path": "/spec/variant", "value": "Calico"},
           {"op": "add", "path": "/spec/calicoNetwork/ipPools/0/blockSize", "value": 26},
           {"op": "add", "path": "/spec/calicoNetwork/ipPools/0/name", "value": "default-ipv4-ippool"}]' || continue ;;
    esac
    case $network in *BPF*) services=true ;; *) services=false ;; esac
    api=$(kubectl get configmap kubernetes-services-endpoint --ignore-not-found \
      -o 'jsonpath={.data.KUBERNETES_SERVICE_HOST} {.data.KUBERNETES_SERVICE_PORT}') || continue
    objects=$(calico_objects $version $services "${api% *}" "${api#* }")
    [ "$objects" != "${made:-}" ] || continue
    echo "$objects" | kubectl create -f - || echo "$objects" | kubectl replace -f - || continue # the chart's role allows no patch
    made=$objects
  done
}

case ${0##*/} in
  bash) exec sh "$@" ;;
  cilium-dbg)
    kubectl get configmap cilium-config -o 'jsonpath={.data.kube-proxy-replacement}' >/tmp/replacement
    exit ;;
  cilium-agent) agent "$K8S_NODE_NAME" 05-cilium.conflist "$(cat /tmp/replacement)"; healthy 9879 ;;
  cilium-envoy-starter) healthy 9878 ;;
  cilium-operator-generic) healthy 9234 ;;
  calico-node) agent "$NODENAME" 10-calico.conflist "$1"; healthy 9099 ;;
  operator)
    [ "$1" != -pre-delete ] || exec kubectl delete installation default
    operator ;;
  *) exit ;; # what prepares a node for the real agent, or cleans up after it
esac
while pause 1000; do :; done

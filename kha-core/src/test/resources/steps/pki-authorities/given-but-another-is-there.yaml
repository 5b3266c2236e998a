cluster: {etcd-ca: three etcd-ca}
given:
  m2:
    files:
      /etc/kubernetes/pki/etcd/ca.crt: {ca: four etcd-ca}
      /etc/kubernetes/pki/etcd/ca.key: {ca-key: four etcd-ca, mode: "0600"}
expect:
  refused: {where: pki, what: "the definition's CA differs from the cluster", remedy: kha.planRotation}

given:
  m1:
    files:
      /etc/kubernetes/manifests/kube-apiserver.yaml: |
        spec:
          containers:
          - command:
            - kube-apiserver
            - --advertise-address=10.0.0.9
    commands:
      ip -o addr show: |
        2: eth0    inet 10.0.0.1/24 brd 10.0.0.255 scope global eth0\       valid_lft forever preferred_lft forever
expect:
  refused:
    where: m1
    what: "the master's address was 10.0.0.9 and is now 10.0.0.1, but a master cannot change its address"
    remedy: give the host its former address again

use: etcd-versions-of-a-stopped-member
files:
  /etc/systemd/system/kha-etcd.service: null
answers:
  docker inspect --format {{.Image}} kha-etcd: echo sha256:1
  docker run --rm --network none --entrypoint etcd sha256:1 --version: |
    echo 'etcd Version: 3.5.35'
calls: [..., /usr/local/bin/etcd.new --version]
output: "container 3.5.35\nnew 3.6.5\n"

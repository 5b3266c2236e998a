# containerd and Docker, with their images as lines of a name and a digest in /state/images.
using: [images-common]
files:
  /state/images: "r.io/old:1 sha256:0\n"
  /var/lib/kha/: ''
  /run/: ''
  /data/containerd/: ''
helpers: |
  forget() { local name; for name; do real sed -i "\\|^$name |d" /state/images; done; }
answers:
  ctr -n k8s.io images ls: |
    echo REF TYPE DIGEST
    while read -r name digest; do echo "$name type $digest"; done </state/images
  ctr -n k8s.io images rm --sync *: forget "${@:6}"
  ctr -n k8s.io tasks ls -q: echo running
  ctr -n k8s.io containers ls: printf '%s\n' 'CONTAINER IMAGE RUNTIME' 'running r.io/used:1 runc' 'ended r.io/new:1 runc'
  ctr -n k8s.io containers ls -q *: ''
  ctr -n k8s.io leases ls -q *: ''
  containerd config dump: echo "root = '/data/containerd'"
  docker images *: real cat /state/images
  docker ps *: echo sha256:3
  docker rmi --force *: forget "${@:3}"
  docker info *: echo /data/containerd
  sync *: ''

use: images
arguments: [docker, r.io/new:1]
files:
  /var/lib/kha/images-arriving: {mode: 600, text: "r.io/used:1\nr.io/new:1\n"}
  /state/images: "r.io/used:1 sha256:3\nr.io/new:1 sha256:1\n"
calls: [..., docker rmi --force r.io/new:1, ...]
after:
  /state/images: r.io/used:1 sha256:3
  /var/lib/kha/images-arriving: r.io/new:1
  /run/kha-images-arriving: ''

use: images
arguments: [docker, docker.io/library/nginx:1]
files:
  /var/lib/kha/images-arriving: {mode: 600, text: "nginx:1\n"}
  /state/images: "r.io/old:1 sha256:0\nnginx:1 sha256:1\n"
calls: [docker images *, docker ps *, docker rmi --force nginx:1, ...]
after:
  /state/images: r.io/old:1 sha256:0
  /run/kha-images-arriving: ''

arguments: [docker, kube-scheduler, v1.23.17, --port=0]
files:
  /etc/kubernetes/manifests/kube-scheduler.yaml: "    image: r.example.org:5000/kube-scheduler:v1.22.17\n"
answers:
  docker run * --port=0 --version: "printf '%s\\n' Usage: 'Error: unknown flag: --port' more >&2; exit 1"
  docker run * --version: echo Kubernetes v1.23.17
calls:
  - docker run --rm --network none --entrypoint kube-scheduler r.example.org:5000/kube-scheduler:v1.23.17 --version
  - docker run --rm --network none --entrypoint kube-scheduler r.example.org:5000/kube-scheduler:v1.23.17 --port=0 --version
exit: 1
output: "kube-scheduler v1.23.17 does not accept the definition's extraArgs: Error: unknown flag: --port\nCorrect the definition."

command: [sh, -c, {constant: OpScript.IMPORT}]
answers:
  ctr images import --help: echo '   --local     Run import locally rather than through transfer API'
  ctr -n k8s.io images import *: ''
calls: [ctr images import --help, ctr -n k8s.io images import --local -]

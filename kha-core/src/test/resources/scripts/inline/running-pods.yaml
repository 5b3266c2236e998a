use: control-plane
command: [sh, -c, {constant: RunningPods.SCRIPT}]
calls: []
output: [kube-apiserver pods/0*/, kube-controller-manager pods/0*/, kube-scheduler pods/0*/]

use: ordinary
files: {/state/agent: "False|containerd://c0ffee\n"}
calls: [as_node get pods *]
exit: 1
output: fixes the pod, first make that change with kubectl too

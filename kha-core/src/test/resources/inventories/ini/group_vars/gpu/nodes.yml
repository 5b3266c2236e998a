node_labels:
  example.org/gpu: "true"
node_taints: ["gpu=true:NoSchedule"]

use: ordinary
answers:
  kubeadm config images list *: |
    unknown KubeletConfiguration 'unknown field "maxPod", unknown field "logging.fromat"'; unknown KubeletConfiguration 'unknown field "maxPod"'
calls: [kubeadm config images list *, kubeadm version -o short]
exit: 1
output: "the KubeletConfiguration of Kubernetes v1.36.2 has no such fields: \"logging.fromat\" \"maxPod\"\nCorrect"
after: {/run/kha-settings.yaml: {}}

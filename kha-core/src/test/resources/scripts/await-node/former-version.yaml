use: ordinary
helpers: |
  node_says() { echo "Ready=True v1.35.6 $1 containerd://2.1.4"; }
calls: [kubelet --version, as_node get node w1 *Ready=*]
exit: 1
output: w1 is not Ready and stays cordoned*Ready=True v1.35.6

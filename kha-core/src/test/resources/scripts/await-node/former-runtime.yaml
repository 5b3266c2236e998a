use: ordinary
helpers: |
  node_says() { echo "Ready=True v1.36.2 $1 docker://20.10.5"; }
calls: [kubelet --version, as_node get node w1 *Ready=*]
exit: 1
output: w1 is not Ready and stays cordoned*docker://

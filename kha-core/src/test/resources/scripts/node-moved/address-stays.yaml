use: api
arguments: [w1, '10.0.0.10:8443', 10.0.0.2]
answers:
  as_node get node *: printf '10.0.0.21\nw1\n'
calls: [as_node get node w1 *]
exit: 1
output: the node does not have the address 10.0.0.2, see

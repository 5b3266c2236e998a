use: ordinary
answers:
  as_node get node w1 --ignore-not-found *:
calls: [as_node get node w1 *]

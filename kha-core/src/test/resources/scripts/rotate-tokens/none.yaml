use: ordinary
answers:
  as_master get secrets *:
calls: [as_master get secrets *]

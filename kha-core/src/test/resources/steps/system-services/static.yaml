cluster: {system: {services: [rpc-statd]}}
given:
  m1: {units: {rpc-statd.service: static}}
expect:
  refused: {where: m1, what: cannot be enabled, remedy: name the socket}

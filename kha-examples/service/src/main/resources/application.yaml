server.address: 127.0.0.1
spring:
  main.banner-mode: "off"
  # How long open requests may take after SIGTERM. With the wait for runs, it has to fit into a pod's 30 seconds.
  lifecycle.timeout-per-shutdown-phase: 5s
---
spring.config.activate.on-profile: simulated
kha.networks: 192.168.60.0/24

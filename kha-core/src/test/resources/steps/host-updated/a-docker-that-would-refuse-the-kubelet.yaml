cluster: {kubernetes: 1.20.2, system: {update: true}}
given:
  w1: {units: {docker.service: enabled active}}
on: w1
expect:
  change: the definition asks for an update before anything else
  ops:
    - write /etc/systemd/system/docker.service.d/kha-old-clients.conf 0644
    - "systemd: reload docker.service"
    - "script update: install all updates with apt"

given: {m1: {files: {/etc/docker/daemon.json: '{"log-driver": "journald"}'}, units: {docker.service: enabled active}}}
cluster: {kubernetes: 1.7.0, runtime: docker}
expect:
  change: Docker's default IPC mode is not shareable
  ops:
    - write /etc/docker/daemon.json 0644
    - run systemctl reload docker.service
    - write /var/lib/kha/docker-ipc 0644
  contents: {/etc/docker/daemon.json: ['"log-driver": "journald"', '"default-ipc-mode": "shareable"']}

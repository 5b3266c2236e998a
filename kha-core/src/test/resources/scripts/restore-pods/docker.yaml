arguments: [docker, '2026-01-15T09:00:00Z']
files: {/state/running: "older\nnewer\n"}
answers:
  docker ps -q --filter label=io.kubernetes.docker.type=podsandbox --filter network=none: cat /state/running
  docker inspect -f * older: echo 2026-01-15T08:59:59.123456789Z
  docker inspect -f * newer: echo 2026-01-15T09:30:00.123456789Z
  docker kill newer: echo older >/state/running
calls:
  - ...
  - docker kill newer
after: {/state/running: older}

cluster: {kubernetes: 1.22.17, runtime: docker}
given:
  m1:
    units: {docker.service: masked inactive}
    files: {/etc/kha/nginx.conf: x}
expect:
  refused: {where: m1, what: cannot see the containers, remedy: "`systemctl unmask docker`, run `systemctl start docker`"}

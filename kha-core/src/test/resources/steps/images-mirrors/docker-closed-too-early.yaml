cluster: {kubernetes: 1.20.2, mirrors: {docker.io: https://mirror.example.org}}
given:
  m1: {files: {/etc/docker/daemon.json: "{\n  \"debug\": true},\n  \"data-root\": \"/srv/docker\"\n}"}}
expect:
  refused: {where: m1, what: /etc/docker/daemon.json is not valid JSON, remedy: correct the file at or before line 2}

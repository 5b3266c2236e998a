cluster: {system: {repositories: {docker-ce.repo: "[docker-ce]", x.list: "deb https://mirror.example.org x main"}}}
given:
  w1: {files: {/etc/os-release: "NAME=\"Rocky Linux\"\nVERSION_ID=\"9.6\"\nID=\"rocky\"\nID_LIKE=\"rhel centos fedora\"\n"}}
on: w1
expect:
  change: files with repositories are missing or differ
  ops: [write /var/lib/kha/originals 0600, write /etc/yum.repos.d/docker-ce.repo 0644]
  contents: {/etc/yum.repos.d/docker-ce.repo: "[docker-ce]\n"}

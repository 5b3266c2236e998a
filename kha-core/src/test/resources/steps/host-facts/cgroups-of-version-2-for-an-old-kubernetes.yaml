cluster: {kubernetes: 1.18.20}
given:
  m1: {files: {/sys/fs/cgroup/cgroup.controllers: ""}}
expect:
  refused: {where: m1, what: uses cgroup v2, remedy: unified_cgroup_hierarchy=0}

given:
  m1: {files: {/sys/fs/cgroup/memory: ""}}
expect:
  refused: {where: m1, what: uses cgroup v1, remedy: failCgroupV1}

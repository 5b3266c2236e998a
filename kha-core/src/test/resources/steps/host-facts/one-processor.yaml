given:
  m1: {files: {/sys/devices/system/cpu/cpu0: ""}}
expect:
  refused: {where: m1, what: one CPU, remedy: 'ignorePreflight("NumCPU")'}

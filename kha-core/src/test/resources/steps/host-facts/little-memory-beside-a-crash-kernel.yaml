given:
  m1: {files: {/proc/meminfo: "MemTotal:        1632256 kB\n"}, commands: {cat /sys/kernel/kexec_crash_size: "335544320\n"}}
expect:
  refused: {where: m1, what: "1594 MiB of memory, after 320 were reserved for a crash kernel", remedy: without crashkernel=}

cluster: {system: {update: true}}
given:
  w1: {files: {/etc/os-release: "NAME=\"Rocky Linux\"\nVERSION_ID=\"9.6\"\nID=\"rocky\"\nID_LIKE=\"rhel centos fedora\"\n"}}
on: w1
expect:
  change: the definition asks for an update before anything else
  ops: ["script update: install all updates with yum"]

cluster: {system: {update: true}}
given:
  w1: {files: {/etc/os-release: "ID=\"amzn\"\nID_LIKE=\"fedora\"\nVERSION_ID=\"2023\"\n", /etc/dnf/vars/releasever: "2023.9.20251110\n"}}
on: w1
expect:
  change: the definition asks for an update before anything else
  ops: ["script update: install all updates with yum"]

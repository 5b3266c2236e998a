use: apt-is-locked
answers:
  apt-get -q update: locked /var/lib/apt/lists 99999
calls: [dpkg *, apt-get -q update]
exit: 1
output: the host got no updates*held by process 7

cluster: {kubernetes: 1.22.17, runtime: containerd, system: {update: true}}
on: w1
expect:
  change: the definition asks for an update before anything else
  ops:
    - write /etc/apt/preferences.d/kha-containerd 0644
    - "script update: install all updates with apt"
    - remove /etc/apt/preferences.d/kha-containerd
  contents:
    /etc/apt/preferences.d/kha-containerd: ["Package: containerd containerd.io\nPin: version 2.*\nPin-Priority: -1\n"]

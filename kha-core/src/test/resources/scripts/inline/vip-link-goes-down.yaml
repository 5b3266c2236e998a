use: vip-link-comes-up
arguments: [eth0, down]

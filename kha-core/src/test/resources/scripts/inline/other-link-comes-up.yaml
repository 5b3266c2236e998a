use: vip-link-comes-up
arguments: [eth, up]

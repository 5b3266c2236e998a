command: [bash, -c, {constant: VipTaken.SCRIPT}, vip-taken]
arguments: [127.0.0.1, 8443]
exit: 1
output: [/dev/tcp/127.0.0.1/8443]

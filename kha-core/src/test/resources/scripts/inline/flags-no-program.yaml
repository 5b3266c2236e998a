use: flags-refused
arguments: [/usr/local/bin/kube-proxy, --version]
exit: 127

command: [bash, -c, {constant: Listing.SCRIPT}, diagnose]
arguments: [list, '/var/log/pods/kube-system_*/*']
output: ''

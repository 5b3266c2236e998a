use: import-locally
answers:
  ctr images import --help: echo '   --no-unpack     skip unpacking the images'
calls: [ctr images import --help, ctr -n k8s.io images import -]

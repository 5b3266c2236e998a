use: ordinary
answers:
  as_master *: echo 'The connection to the server 10.0.0.11:6443 was refused' >&2 && false
reliable: {'*': it fails anyway}
calls: [as_master * get configmap *]
exit: 1
output: 'the ConfigMap kubeadm-config cannot be read: The connection'

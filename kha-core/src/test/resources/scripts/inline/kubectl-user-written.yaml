# The link is replaced, and its target stays. UserHomeTest runs this as another user.
command: [sh, -c, {constant: UserHome.WRITE}, write-kubeconfig]
arguments: [/home/ann b/.kube, '0:0']
files:
  /home/ann b/.kube/config: {link: /etc/other}
  /etc/other/config: of root
answers:
  sync *: ''
calls: [sync *]
after:
  /home/ann b/.kube/config: {mode: 600}
reliable: {sync *: the file has another name in each run}

use: nothing-in-the-way
files:
  /etc/kubernetes/ssl/: {}
  /etc/kha: {link: kubernetes/ssl}

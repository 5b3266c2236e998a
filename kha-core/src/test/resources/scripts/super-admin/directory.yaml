# The runtime has made a directory in the file's place.
arguments: [/etc/kubernetes/super-admin.conf]
files:
  /etc/kubernetes/admin.conf: {mode: 600, text: key}
  /etc/kubernetes/super-admin.conf/: {}
calls: []
after: {/etc/kubernetes/super-admin.conf/: null, /etc/kubernetes/super-admin.conf: {mode: 600, text: key}}

done: [m1]
but: {m1: {files: {/etc/kha/nginx.conf: {mode: "0600"}}}}
expect:
  change: the load balancer is missing or runs with another configuration
  ops: [write /etc/kha/nginx.conf 0644]

given: {m1: {files: {/usr/sbin/nginx: "", /usr/sbin/nginx-debug: "", /var/lib/kha/installing: "nginx-light\nbash=5\n"}}}
expect:
  change: "missing: conntrack, curl, ethtool, iptables, keepalived, nginx-light, socat"
  ops: [apt install conntrack curl ethtool iptables keepalived nginx-light socat]

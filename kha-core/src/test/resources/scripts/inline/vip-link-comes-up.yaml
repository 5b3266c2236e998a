command: [sh, -c, {constant: NetworkManager.KEEPALIVED_AGAIN}, 50-kha-vip]
arguments: [eth0, up]
files: {/etc/kha/keepalived.conf: "    interface eth0\n"}
answers:
  systemctl --no-block try-restart kha-keepalived.service:
calls: [systemctl *]

arguments: [b2]
files:
  /run/kha-nginx.pid: "700\n"
  /run/kha/units/kha-nginx.service: "KHA_CONFIG=a1\n"
answers:
  pgrep -P 700: echo 701; [ ! -e /tmp/workers ] || cat /tmp/workers
  systemctl reload kha-nginx.service: n=$(cat /tmp/workers 2>/dev/null || echo 701); echo $((n + 1)) >/tmp/workers
calls: [pgrep -P 700, systemctl reload kha-nginx.service, pgrep -P 700]
after: {/run/kha/units/kha-nginx.service: KHA_CONFIG=b2}

# plan: have nginx read its new configuration, without a restart
# effect: none: connections stay open
# nginx goes on with its earlier configuration if it cannot use the new one. Only new workers show that it could.
digest=$1 master=$(</run/kha-nginx.pid)
before=$(pgrep -P "$master")
taken() { pgrep -P "$master" | grep -vxF "$before"; }
systemctl reload kha-nginx.service
within 20 "nginx does not take its new configuration, perhaps another program has the port; see \`journalctl -u kha-nginx\`" taken
echo "KHA_CONFIG=$digest" >/run/kha/units/kha-nginx.service

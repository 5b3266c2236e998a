# plan: reboot if the update needs that
# effect: reboot
# Boots this host again if an update needs that, once for each update.
noted=/var/lib/kha/rebooted
needed() {
  local newest
  newest=$(find /boot -maxdepth 1 -name 'vmlinuz-[1-9]*' | sort -V | tail -n 1)
  [ -e /run/reboot-required ] || [[ -n $newest && $newest != "/boot/vmlinuz-$(uname -r)" ]] ||
    [[ $(dnf needs-restarting -r 2>&1) = *'Reboot is required'* ]]
}
if [ ! -e /run/kha-rebooting ]; then
  [ "$(cat $noted 2>/dev/null)" != "$1" ] && needed || exit 0
  touch /run/kha-rebooting
  echo "$1" >$noted
fi
systemctl reboot --no-block || true # refused while the host is going down already
trap '' TERM HUP
sleep 120
fail 'the host has not begun to reboot within two minutes'

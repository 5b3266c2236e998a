# plan: stop the pod of $1, and take the endpoint's address off the host: $2..
# effect: stop $1
# A reset kills pods, and a killed program leaves its address on the interface.
program=$1
shift
systemctl stop kubelet # or it would start the pod again
for each in /proc/[0-9]*; do
  grep -qsx "$program" "$each/comm" || continue
  grep -qs ' /dev/termination-log ' "$each/mountinfo" || continue
  kill "${each#/proc/}" || true
  ended "${each#/proc/}" 8
done
for address; do
  ip -o address show to "$address" | while read -r _ link _ prefix _; do ip address delete "$prefix" dev "$link"; done
done

# The new endpoint is a DNS name of the former VIP.
use: ordinary
answers:
  as_node -n kube-node-lease *: grep -q start /state/kha-keepalived.service
reliable: {'* start kha-*': nothing can follow a failed rollback}
calls:
  - ...
  - systemctl start kha-keepalived.service
  - docker start kha-nginx
exit: 1
output: the endpoint 10.0.0.10:8443 does not answer without kha-keepalived.service kha-nginx of this host

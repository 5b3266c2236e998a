# plan: take $1.. out of firewalld's trusted zone
# Takes addresses out of firewalld's trusted zone.
for address; do
  # The SSH client may get in only by this trust.
  connections=$(ss -Htnp dst "[$address]") # without brackets, the end of an IPv6 address would be a port
  [[ $connections != *'"sshd'* ]] || continue
  for where in '' --permanent; do
    ! firewall-cmd -q $where --zone=trusted "--query-source=$address" || firewall-cmd -q $where --zone=trusted "--remove-source=$address"
  done
done

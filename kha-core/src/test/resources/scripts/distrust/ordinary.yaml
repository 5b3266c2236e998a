# The SSH client at 10.0.0.31 keeps its trust. 10.0.0.32 is trusted now and after a reboot, 10.0.0.33 only now.
arguments: [10.0.0.31, 10.0.0.32, 10.0.0.33]
files: {/state/now-10.0.0.31: '', /state/now-10.0.0.32: '', /state/permanent-10.0.0.32: '', /state/now-10.0.0.33: ''}
answers:
  ss -Htnp dst [10.0.0.31]: echo 'ESTAB 0 0 10.0.0.11:22 10.0.0.31:50312 users:(("sshd-session",pid=912,fd=4))'
  ss -Htnp dst [10.0.0.32]: echo 'ESTAB 0 0 10.0.0.11:6443 10.0.0.32:40112 users:(("kube-apiserver",pid=700,fd=9))'
  ss -Htnp dst *:
  firewall-cmd -q --zone=trusted --query-source=*: test -e "/state/now-${3#*=}"
  firewall-cmd -q --zone=trusted --remove-source=*: rm "/state/now-${3#*=}"
  firewall-cmd -q --permanent --zone=trusted --query-source=*: test -e "/state/permanent-${4#*=}"
  firewall-cmd -q --permanent --zone=trusted --remove-source=*: rm "/state/permanent-${4#*=}"
tolerated: {firewall-cmd * --query-source=*: status 1 is its answer no}
calls:
  - ss -Htnp dst [10.0.0.31]
  - ss -Htnp dst [10.0.0.32]
  - firewall-cmd -q --zone=trusted --query-source=10.0.0.32
  - firewall-cmd -q --zone=trusted --remove-source=10.0.0.32
  - firewall-cmd -q --permanent --zone=trusted --query-source=10.0.0.32
  - firewall-cmd -q --permanent --zone=trusted --remove-source=10.0.0.32
  - ss -Htnp dst [10.0.0.33]
  - firewall-cmd -q --zone=trusted --query-source=10.0.0.33
  - firewall-cmd -q --zone=trusted --remove-source=10.0.0.33
  - firewall-cmd -q --permanent --zone=trusted --query-source=10.0.0.33
after: {/state/*-10.0.0.32: null, /state/now-10.0.0.33: null}

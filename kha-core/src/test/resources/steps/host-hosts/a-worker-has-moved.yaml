given:
  m2:
    units: {firewalld.service: enabled active}
    files:
      /etc/hosts: |
        # BEGIN kha: these lines are kha's
        10.0.0.1 m1
        10.0.0.99 w1
        10.0.0.98 dropped
        # END kha
    commands:
      grep -rhs*: |
        <source address="10.0.0.1"/>
        <source address="10.0.0.98"/>
        <source address="10.0.0.99"/>
  w1:
    commands:
      ip -o addr show: |
        2: eth0    inet 10.0.0.11/24 scope global eth0
on: m2
expect:
  change: entries are missing or differ
  ops:
    - write /var/lib/kha/dropped 0644
    - "script distrust: take 10.0.0.99 out of firewalld's trusted zone"
    - write /etc/hosts 0644

cluster: {second-addresses: {m1: "fd00::1", m2: "fd00::2", m3: "fd00::3", w1: "fd00::11"}}
given:
  m1:
    commands:
      ip -o addr show: |
        2: ens3    inet 10.0.0.1/24 brd 10.0.0.255 scope global ens3\       valid_lft forever preferred_lft forever
        2: ens3    inet6 fd00::7/64 scope global \       valid_lft forever preferred_lft forever
        2: ens3    inet6 fe80::f816:3eff:fe00:1/64 scope link \       valid_lft forever preferred_lft forever
expect:
  refused:
    where: m1
    what: "the host does not have its second address fd00::1; found in that family: fd00::7"
    remedy: give the host this address

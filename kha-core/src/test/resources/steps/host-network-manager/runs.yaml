given:
  m1: {units: {NetworkManager.service: enabled active, nm-cloud-setup.timer: enabled active}}
expect:
  change: NetworkManager would change the pod network's interfaces or remove the VIP
  ops:
    - write /etc/NetworkManager/conf.d/kha.conf 0644
    - run systemctl reload NetworkManager.service
    - write /var/lib/kha/network-manager 0644
    - write /etc/NetworkManager/dispatcher.d/50-kha-vip 0755
    - "systemd: disable nm-cloud-setup.timer"
    - "systemd: stop nm-cloud-setup.timer"

given:
  m1:
    units: {NetworkManager.service: enabled active}
    files:
      /etc/NetworkManager/conf.d/kha.conf: |
        # Written by kha. The links of pods belong to their network's plugin.
        [keyfile]
        unmanaged-devices+=interface-name:cni*;interface-name:veth*;interface-name:flannel*;interface-name:cali*;interface-name:tunl*;interface-name:vxlan*.calico;interface-name:*.cali;interface-name:cilium*;interface-name:lxc*;interface-name:kube-bridge;interface-name:kube-dummy-if
expect:
  change: NetworkManager would change the pod network's interfaces or remove the VIP
  ops:
    - run systemctl reload NetworkManager.service
    - write /var/lib/kha/network-manager 0644
    - write /etc/NetworkManager/dispatcher.d/50-kha-vip 0755

# What differs from kubespray's defaults. `prepare` adds the site's addresses, versions and checksums.
ansible_user: root
ansible_python_interpreter: /usr/bin/python3

# Work that kha does not do on these hosts either.
deploy_container_engine: false
override_system_hostname: false
resolvconf_mode: none
enable_nodelocaldns: false
enable_dns_autoscaler: false
kube_network_plugin: cni

# nerdctl comes only with kubespray's own containerd.
image_pull_command: ctr -n k8s.io images pull --local --hosts-dir /etc/containerd/certs.d
image_info_command: ctr -n k8s.io images ls -q | sed 's|^docker.io/library/||' | tr '\n' ,
nginx_image_tag: "1.28"

# The hosts share the machine's kernel; see "What a configuration needs here" in the lab's README.
containerd_use_systemd_cgroup: false
kubelet_config_extra_args_cgroupfs: {}
kubelet_protect_kernel_defaults: false
kubelet_fail_swap_on: false
kubelet_swap_behavior: NoSwap
kubeadm_ignore_preflight_errors: [SystemVerification, Swap, Mem, NumCPU]
kube_proxy_mode: iptables
kube_proxy_conntrack_max_per_core: 0
kube_proxy_conntrack_min: 0

command: [{constant: LastErrors.COMMAND}]
arguments: ['60', kubelet, kube-apiserver, dns-1]
files:
  /var/log/pods/a/1.log: |
    2026-01-02T10:00:00Z stderr F I0102 10:00:00.000000 1 flags.go:64] FLAG: --token=hidden
    2026-01-02T10:00:00Z stderr F Error: unknown flag: --nope
    2026-01-02T10:00:00Z stderr F       --help  a line of help
  /var/log/pods/a/0.log: "2026-01-02T09:00:00Z stderr F Error: long ago\n"
  /var/log/pods/b/0.log: "2026-01-02T10:00:00Z stderr F Error: of another program\n"
  /var/log/pods/c/2.log: '{"log":"[FATAL] a loop\n","stream":"stdout","time":"2026-01-02T10:00:00Z"}'
  /var/log/containers/kube-apiserver-m1_kube-system_kube-apiserver-1f1f.log: {link: /var/log/pods/a/1.log}
  /var/log/containers/kube-apiserver-m1_kube-system_kube-apiserver-0f0f.log: {link: /var/log/pods/a/0.log}
  /var/log/containers/kube-apiserver-proxy_kube-system_kube-apiserver-proxy-2f2f.log: {link: /var/log/pods/b/0.log}
  /var/log/pods/d_0b5e8f3a-6c1d-4e2f-9a7b-3c4d5e6f7a8b/0.log: "2026-01-02T10:00:00Z stderr F Error: of a hosted apiserver\n"
  /var/log/containers/kube-apiserver-x_kube-system_kube-apiserver-4f4f.log: {link: /var/log/pods/d_0b5e8f3a-6c1d-4e2f-9a7b-3c4d5e6f7a8b/0.log}
  /var/log/containers/dns-1_kube-system_coredns-3f3f.log: {link: /var/log/pods/c/2.log}
start: touch /var/log/pods/*/*.log; touch -d '1 hour ago' /var/log/pods/a/0.log
answers:
  journalctl * -u kubelet -u kha-kubelet: |
    printf '%s\n' 'F0102 10:00:00.000000 812 server.go:1] no swap' 'goroutine 1 [running]:' 'main.main()' 'level=info msg=fine'
  journalctl *:
tolerated: {'journalctl *': a host without a journal still has the logs of its pods}
calls: [journalctl * -u kubelet *, ...]
output: |
  kubelet unit F0102 10:00:00.000000 812 server.go:1] no swap
  kube-apiserver /var/log/pods/a/1.log Error: unknown flag: --nope
  dns-1 /var/log/pods/c/2.log [FATAL] a loop

use: ordinary
files: {/state/kube-proxy: null, /state/coredns: null}
calls: [system get daemonset/kube-proxy *, system get deployment/coredns *]

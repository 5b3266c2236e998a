use: ordinary
files: {/state/kube-proxy: null}
calls: [system get daemonset/kube-proxy *]

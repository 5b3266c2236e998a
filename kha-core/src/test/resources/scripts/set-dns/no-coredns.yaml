use: ordinary
files: {/state/coredns: null}
calls: [system get deployment/coredns *]

cluster: {programs: apt}
done: [m1]
but: {m1: {files: {/etc/apt/sources.list.d/kha-kubernetes.list: "deb https://old /\n"}}}
expect:
  change: the packages' repository or its signing key differs
  ops: [write /etc/apt/sources.list.d/kha-kubernetes.list 0644]

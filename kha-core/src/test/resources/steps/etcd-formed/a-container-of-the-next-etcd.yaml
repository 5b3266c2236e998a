cluster: {kubernetes: 1.23.17, runtime: docker}
given: {m1: {files: {/var/lib/etcd/member: folder}, containers: {kha-etcd: {running: true, labels: {io.kha.image: "quay.io/coreos/etcd:v3.4.27"}}}}}
expect: satisfied

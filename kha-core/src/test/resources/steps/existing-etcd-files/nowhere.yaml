cluster: {existing-etcd: "https://10.0.0.21:2379"}
expect: {refused: {where: etcd.existing, what: no master that answers has, remedy: credentials}}

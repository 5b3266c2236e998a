inventory: {programs: [etcd, etcdctl]}
expect: satisfied

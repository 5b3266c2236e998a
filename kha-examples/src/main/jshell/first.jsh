// The first program, pasted in JShell, on hosts in memory.
var cluster = Cluster.of("prod", c -> c
    .kubernetes("1.36.8")
    .masters("192.168.60.71", "192.168.60.72", "192.168.60.73")
    .workers(Hosts.range("192.168.60.81", 8))
    .etcd(Etcd.external())
    .endpoint(Endpoint.vip("192.168.60.80").on("eth0").port(8443).keepalived().nginx())
    .network(Cni.flannel("10.244.0.0/16")));
var kha = Kha.over(SimulatedFleet.of(cluster))
var plan = kha.plan(cluster)
IO.println(plan.summary())
kha.apply(plan).orThrow()
IO.println(kha.verify(cluster).orThrow())
var newer = cluster.with(c -> c.kubernetes("1.37.4"))
IO.println(kha.plan(newer))
kha.close()
/exit

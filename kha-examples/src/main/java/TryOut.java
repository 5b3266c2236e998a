// tag::program[]
import io.kha.*;
import io.kha.testing.SimulatedFleet;

void main() {
    var cluster = Cluster.of("prod", c -> c
            .kubernetes("1.37.4")
            .masters("10.0.0.11", "10.0.0.12", "10.0.0.13")
            .workers("10.0.0.21", "10.0.0.22")
            .etcd(Etcd.stacked())
            .endpoint(Endpoint.vip("10.0.0.10"))
            .network(Cni.flannel("10.244.0.0/16")));
    try (var kha = Kha.over(SimulatedFleet.of(cluster))) {
        var plan = kha.plan(cluster);
        IO.print(plan.summary());
        kha.apply(plan).orThrow();
        IO.println(kha.verify(cluster).orThrow());
    }
}
// end::program[]

import embedded.Service;
import io.kha.Kha;
import io.kha.k8s.ClusterClient;
import io.kha.testing.SimulatedFleet;
import io.kubernetes.client.openapi.apis.CoreV1Api;

/** Builds a simulated cluster, and asks it with the official client. */
class Beside {
    public static void main(String[] args) throws Exception {
        var cluster = Service.cluster();
        var fleet = SimulatedFleet.of(cluster);
        new Service(fleet).keep(cluster).orThrow();
        try (var kha = Kha.over(fleet);
                var client = ClusterClient.through(fleet, cluster, kha.access(cluster))) {
            System.out.println(new CoreV1Api(client.api()).listNode().execute().getItems().size() + " nodes");
        }
    }
}

import io.kha.*;
import io.kha.testing.SimulatedFleet;

/** Reads a cluster's definition from a file, and prints the plan for hosts in memory. */
void main(String[] args) {
    var file = Path.of(args.length > 0 ? args[0] : "kha-examples/cluster.yaml");
    try {
        var cluster = Definition.read(file);
        try (var kha = Kha.over(SimulatedFleet.of(cluster))) { // hosts in memory
            IO.print(kha.plan(cluster).diff());
        }
    } catch (InvalidClusterException e) {
        System.err.println(e.getMessage());
        System.exit(1);
    }
}

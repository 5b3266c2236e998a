package embedded;

import io.kha.Definition;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Secret;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Local;
import java.nio.file.Files;
import java.nio.file.Path;

/** Brings up a simulated cluster and, given an administrator's kubeconfig, writes to a real API server and reads from it. */
public final class Main {
    private Main() {}

    public static void main(String[] args) throws Exception {
        try {
            Kha.over(Local.machine()).close();
        } catch (KhaException e) {
            System.out.println("refused: " + e.getMessage());
            return;
        }
        var cluster = Service.cluster();
        var fleet = SimulatedFleet.of(cluster);
        if (!Definition.parse(Definition.toYaml(cluster)).equals(cluster)) {
            throw new IllegalStateException("a written definition is read as another cluster");
        }
        var report = new Service(fleet).keep(cluster);
        if (!report.findings().isEmpty()) {
            throw new IllegalStateException(report.toString());
        }
        var said = "on the " + (Kha.class.getModule().isNamed() ? "module" : "class")
                + " path: plans, applies and verifies";
        if (args.length > 0) {
            said += "; writes to and reads from a real API server, "
                    + RealServer.version(cluster, Secret.of(Files.readString(Path.of(args[0]))));
        }
        System.out.println(said);
    }
}

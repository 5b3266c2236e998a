package io.kha.internal.simulation.scripts;

import io.kha.testing.Program;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import io.kha.transport.FileState;
import java.util.List;
import java.util.stream.Collectors;

/** The scripts that read and write a user's kubeconfig. The users are root and those of {@code /etc/passwd}. */
final class HomeProgram {
    private HomeProgram() {}

    static boolean runs(List<String> argv) {
        return argv.size() == 4 && argv.get(2).contains("getent passwd");
    }

    static CommandAnswer run(SimulatedHost host, List<String> argv) {
        var entry = ("root:x:0:0:root:/root:/bin/bash\n" + host.text("/etc/passwd"))
                .lines()
                .map(line -> line.split(":"))
                .filter(fields -> fields[0].equals(argv.get(3)))
                .findFirst();
        if (entry.isEmpty()) {
            return Program.failed(1, "id: '" + argv.get(3) + "': no such user\n");
        }
        var owner = entry.get()[2] + ":" + entry.get()[3];
        var home = entry.get()[5];
        var file = host.file(home + "/.kube/config");
        var folder = host.file(home + "/.kube").kind() == FileState.Kind.DIRECTORY;
        var link =
                file.kind() == FileState.Kind.LINK || host.file(home + "/.kube").kind() == FileState.Kind.LINK;
        var fields = host.text(home + "/.kube/config")
                .lines()
                .map(String::strip)
                .filter(line -> line.matches("(server|certificate-authority-data|client-certificate-data): .*"))
                .collect(Collectors.joining("\n"));
        boolean denied = !owner.startsWith("0:")
                && file.owner().equals("root:root")
                && file.mode().equals("0600");
        var state = file.isFile() && !denied
                ? file.mode().substring(1) + " " + file.owner() + " " + file.sha256() + "\n" + fields + "\n"
                : "";
        return Program.ok(
                owner + "\n" + home + "\n" + (link ? "link\n" : denied ? "denied\n" : folder ? "\n" : "") + state);
    }

    /** Stands in for {@code setpriv}, which kha runs only to write that file. */
    static CommandAnswer write(SimulatedHost host, List<String> argv, byte[] input) {
        if (argv.size() != 10 || !argv.get(7).equals("write-kubeconfig")) {
            return Program.failed(127, "setpriv: this command is not simulated\n");
        }
        host.write(argv.get(8) + "/config", "0600", argv.get(9), input);
        return Program.ok("");
    }
}

package io.kha.cli;

import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "host-keys",
        description = "Lists the fingerprints of SSH host keys that are not trusted yet.",
        footer = {"%nExample:", "  kha host-keys"})
final class HostKeys extends Subcommand {
    @Mixin
    private Login login = new Login();

    @Mixin
    private SimulatedIn simulatedIn = new SimulatedIn();

    @Override
    boolean onlyInspects() {
        return true;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (simulatedIn.folder(terminal()).isPresent()) {
            terminal().err().println("The hosts are simulated" + simulatedIn.reminder() + ", and have no keys.");
            document(Map.of("simulated", true, "unknown", Map.of()));
            return Main.DONE;
        }
        Map<String, String> unknown;
        try (var ssh = login.ssh(terminal().environment())) {
            unknown = ssh.unknownHostKeys(definition());
        }
        var pin = login.usesSystemSsh(terminal().environment()) ? "" : "give --pin ADDRESS=SHA256:.. to kha, or ";
        unknown.forEach((address, key) -> people().println(address + " " + key));
        terminal().err().println(unknown.isEmpty() ? "The keys of all hosts are known." : """

                Compare each fingerprint with the output of this command on the host's console:
                  ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub
                Then %slog in once with ssh.""".formatted(pin));
        document(Map.of("unknown", unknown));
        return unknown.isEmpty() ? Main.DONE : Main.DIFFERS;
    }
}

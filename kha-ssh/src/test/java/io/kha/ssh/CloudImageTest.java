package io.kha.ssh;

import static io.kha.ssh.Sshd.ME;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Definition;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Kha;
import io.kha.Wording;
import io.kha.transport.TransportException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A real sshd whose key has cloud-init's forced command. That sleeps longer here than a test may take. */
@Timeout(25)
class CloudImageTest extends WithSshd {
    private static final String REQUEST =
            "echo 'Please login as the user \\\"ubuntu\\\" rather than the user \\\"root\\\".';echo;";

    enum Client {
        BUILT_IN,
        SYSTEM,
        SYSTEM_ON_WINDOWS
    }

    private Sshd image(String command) throws Exception {
        var sshd = Sshd.start(folder);
        Files.writeString(
                folder.resolve("authorized"),
                "no-port-forwarding,no-agent-forwarding,no-X11-forwarding,command=\"" + command + "\" "
                        + sshd.publicKey("user") + "\n");
        return sshd;
    }

    private Ssh ssh(Client client, Sshd sshd) throws Exception {
        var ssh = client == Client.BUILT_IN
                ? Sshd.asMe()
                : Ssh.system(new SystemSsh(Map.of("PATH", "/usr/bin:/bin"), client == Client.SYSTEM))
                        .config(Files.writeString(folder.resolve("config"), ""))
                        .withoutSudo();
        return ssh.wording(Wording.COMMAND)
                .key(folder.resolve("user"))
                .knownHosts(sshd.knownHosts("[127.0.0.1]:PORT {host_ed25519}"));
    }

    @ParameterizedTest
    @EnumSource
    void aPlanNamesTheUser_withoutARetry(Client client) throws Exception {
        try (var sshd = image(REQUEST + "sleep 30;exit 142");
                var kha = Kha.over(ssh(client, sshd))) {
            var cluster = Definition.parse("""
                    name: prod
                    kubernetes: 1.36.8
                    masters: [{name: m1, address: 192.0.2.11, port: %d, ssh: {address: 127.0.0.1}}]
                    mastersRunPods: true
                    endpoint: nodeProxy
                    network: {bridge: 10.244.0.0/16}
                    programs: present
                    """.formatted(sshd.port));
            var errors = kha.plan(cluster).problems().stream()
                    .filter(Diagnostic::isError)
                    .filter(it -> !it.what().startsWith("no Kubernetes API client")) // this module has no kha-k8s
                    .toList();
            assertEquals(
                    List.of("the host asks for the SSH user ubuntu instead of root"),
                    errors.stream().map(Diagnostic::what).toList());
            assertEquals(ErrorCode.AUTHENTICATION_FAILED, errors.getFirst().code());
            assertEquals(
                    "pass `--user ubuntu`, or write `ssh: {user: ubuntu}` in the definition, then plan again",
                    errors.getFirst().remedy());
            // Without a control master, the login is tested with a command of its own.
            assertEquals(
                    client == Client.SYSTEM_ON_WINDOWS ? 2 : 1,
                    sshd.log()
                            .lines()
                            .filter(it -> it.startsWith("Starting session"))
                            .count());
        }
    }

    @ParameterizedTest
    @EnumSource
    void theRequestMayFollowOtherOutput_andEndAtOnce(Client client) throws Exception {
        try (var sshd = image("echo Welcome;echo careful >&2;" + REQUEST + "exit 0");
                var ssh = ssh(client, sshd)) {
            var e = assertThrows(TransportException.class, () -> whoami(ssh, sshd.host()));
            assertTrue(e.diagnostics().getFirst().remedy().contains("--user ubuntu"), e::toString);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aForcedCommandThatRunsTheCommand_isNoRequest(Client client) throws Exception {
        try (var sshd = image("echo Please login as yourself;sleep 0.5;eval \\\"$SSH_ORIGINAL_COMMAND\\\"");
                var ssh = ssh(client, sshd)) {
            assertEquals(ME, whoami(ssh, sshd.host()));
        }
    }
}

package io.kha.lab;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** A bastion that asks for a code and a proxy that inspects HTTPS, on the loopback behind one link. Needs root. */
final class CompanyNetwork implements AutoCloseable {
    /** No name server knows it, so only the proxy leads there. */
    static final String SITE = "downloads.test";

    private final Path folder;
    private final Process link;
    private final int proxyPort;

    /** The key and known_hosts are those for the hosts behind the bastion. */
    CompanyNetwork(Path folder, String siteFiles, String key, String knownHosts) throws IOException {
        this.folder = folder;
        for (var name : List.of("setup.sh", "link.py")) {
            try (var in = Objects.requireNonNull(CompanyNetwork.class.getResourceAsStream("/company/" + name))) {
                Files.copy(in, folder.resolve(name));
            }
        }
        Command.run(List.of("sh", folder + "/setup.sh", folder.toString(), SITE))
                .orFail("setup.sh");
        link = new ProcessBuilder("python3", "link.py", siteFiles)
                .directory(folder.toFile())
                .redirectError(folder.resolve("proxy.log").toFile())
                .start();
        var ports = link.inputReader(StandardCharsets.UTF_8);
        proxyPort = Integer.parseInt(ports.readLine());
        Files.writeString(sshConfig(), """
                Host bastion
                  HostName 127.0.0.1
                  Port %2$s
                  HostKeyAlias bastion
                  IdentityFile %1$s/employee
                  UserKnownHostsFile %1$s/known_hosts
                Host * !bastion
                  ProxyCommand ssh -q -F %1$s/ssh_config -W %%h:%%p bastion
                  IdentityFile "%3$s"
                  UserKnownHostsFile "%4$s"
                """.formatted(folder, ports.readLine(), key, knownHosts));
    }

    Path sshConfig() {
        return folder.resolve("ssh_config");
    }

    /** An employee's environment, as assignments for a shell. */
    String variables() {
        return "KHA_SYSTEM_SSH=1 SSH_ASKPASS=%1$s/askpass SSH_ASKPASS_REQUIRE=force HTTPS_PROXY=http://127.0.0.1:%2$s SSL_CERT_FILE=%1$s/ca.crt"
                .formatted(folder, proxyPort);
    }

    int questions() throws IOException {
        return Files.readAllLines(folder.resolve("questions")).size();
    }

    String proxyLog() throws IOException {
        return Files.readString(folder.resolve("proxy.log"));
    }

    /** Passes no byte for this time, and resets no connection. */
    void drop(Duration time) throws InterruptedException {
        signal("STOP");
        try {
            Thread.sleep(time.toMillis());
        } finally {
            signal("CONT");
        }
    }

    private void signal(String name) {
        Command.run(List.of("kill", "-" + name, Long.toString(link.pid()))).orFail("kill");
    }

    @Override
    public void close() {
        link.destroyForcibly();
    }
}

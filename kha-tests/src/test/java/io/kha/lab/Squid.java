package io.kha.lab;

import io.kha.HttpProxy;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Debian's squid with one login. It alone knows the names below {@code kha.test}, and leads nowhere else. */
final class Squid implements AutoCloseable {
    static final String PROGRAM = "/usr/sbin/squid";
    static final String PACKAGES = "packages.kha.test";

    private final Path folder;
    private final Process process;

    /** Starts it at a proxy's address, where the lab's packages are too. */
    Squid(HttpProxy proxy) throws IOException {
        var url = URI.create(proxy.url());
        folder = Files.createTempDirectory("kha-squid");
        var hash = Command.run(
                        List.of("openssl", "passwd", "-6", "-stdin"),
                        proxy.password().orElseThrow().revealText())
                .orFail("openssl passwd");
        Files.writeString(folder.resolve("users"), proxy.user().orElseThrow() + ":" + hash + "\n");
        Files.writeString(
                folder.resolve("hosts"),
                "127.0.0.1 registry.kha.test mirror.kha.test\n" + url.getHost() + " " + PACKAGES + "\n");
        var settings = Files.writeString(folder.resolve("squid.conf"), """
                http_port %2$s
                hosts_file %1$s/hosts
                dns_nameservers 127.0.0.1
                auth_param basic program /usr/lib/squid/basic_ncsa_auth %1$s/users
                acl known proxy_auth REQUIRED
                acl lab dstdomain -n .kha.test
                http_access allow lab known
                http_access deny all
                access_log stdio:%1$s/requests
                cache_log %1$s/log
                cache deny all
                pid_filename none
                pinger_enable off
                max_filedescriptors 1024
                visible_hostname proxy
                shutdown_lifetime 0 seconds
                """.formatted(folder, url.getAuthority()));
        Command.run(List.of("chown", "-R", "proxy", folder.toString())).orFail("chown");
        process = new ProcessBuilder(PROGRAM, "-N", "-n", "khalab", "-f", settings.toString())
                .inheritIO()
                .start();
    }

    boolean listens() {
        return Command.run(List.of(
                        "grep", "-q", "Accepting HTTP", folder.resolve("log").toString()))
                .ok();
    }

    /** The requests that have ended, one a line. */
    List<String> requests() throws IOException {
        return Files.readAllLines(folder.resolve("requests"));
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
        Command.run(List.of("rm", "-r", folder.toString())).orFail("rm");
    }
}

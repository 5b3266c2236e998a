package io.kha.ssh;

import io.kha.Host;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.Lists;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A host's SSH settings as arguments of OpenSSH's client. ssh puts users and host names into the shell commands of its configuration
 * without quoting them, so only plain words pass.
 *
 * @param alias the name that ssh looks up in its configuration
 * @param address where the host is, if the configuration does not say
 * @param bastion the options for the host's bastions
 */
record SshArguments(String alias, String address, List<String> options, List<String> bastion) {
    private static final String USER = "\\w[\\w.@+-]*";
    private static final String HOST = "(?:\\w[\\w.-]*|[\\p{XDigit}.]*:[\\p{XDigit}:.]+)";
    private static final String JUMP = "(?:" + USER + "@)?(?:\\w[\\w.-]*|\\[" + HOST + "])(?::\\d+)?";

    /** @throws IllegalArgumentException if a setting cannot be passed on */
    static SshArguments of(Settings login, Host host, Optional<String> dnsName) {
        var noPassword = Remedy.NO_SSH_PASSWORD.in(login.wording);
        var noPassphrase = Remedy.NO_PASSPHRASE.in(login.wording);
        refuse(login, login.password != null, "an SSH password: " + noPassword + ", and ssh will ask for it");
        refuse(login, login.passphrase != null, "a passphrase: " + noPassphrase + ", and add the key to an ssh-agent");
        refuse(login, !login.pins.equals(Pins.NONE), "a pinned fingerprint: add the host key to known_hosts");
        refuse(login, login.unknownAccepted, "unknown host keys: add them to known_hosts");
        refuse(login, login.jump != null, "a bastion with its own Ssh: set ProxyJump in the SSH configuration");
        refuse(login, login.keys.stream().anyMatch(key -> key.file() == null), "a key in memory: give its file");

        var other = login.otherAddress(host, dnsName);
        var address =
                plain("address", other.map(Address::name).or(() -> dnsName).orElse(host.address()), HOST);
        boolean byName = HostConfig.names(login.hostLines, host.name());
        var both = List.of(
                "-oStrictHostKeyChecking=yes",
                "-oNoHostAuthenticationForLocalhost=no",
                "-oUpdateHostKeys=no",
                "-oFingerprintHash=sha256",
                "-oLogLevel=INFO",
                "-oClearAllForwardings=yes",
                "-oServerAliveInterval=" + login.keepAlive.toSeconds(),
                "-oServerAliveCountMax=" + Dial.UNANSWERED);
        var options = new ArrayList<>(both);
        var bastion = new ArrayList<>(both);
        options.addAll(List.of("-T", "-a", "-x", "-oRemoteCommand=none", "-oPermitLocalCommand=no"));
        login.configFile.ifPresent(file -> options.add("-F" + file));
        if (byName && other.isPresent()) {
            options.add("-oHostName=" + address);
        }
        if (!login.user.isEmpty()) {
            options.add("-l" + plain("user", login.user, USER));
        }
        int port = login.reached(host, dnsName).dialled().port();
        if (port != 22
                || login.definedPort.isPresent()
                || other.filter(it -> it.port() != 0).isPresent()) {
            options.add("-p" + port);
        }
        login.definedJump.ifPresent(way -> options.add(
                way.equalsIgnoreCase("none")
                        ? "-oProxyCommand=none"
                        : Stream.of(way.split(",", -1))
                                .map(jump -> plain("jump host", jump, JUMP))
                                .collect(Collectors.joining(",", "-J", ""))));
        if (!login.keys.isEmpty()) {
            options.addAll(identities(login.keys));
            bastion.addAll(identities(Lists.concat(login.keys, LoginMethods.usualKeys())));
        }
        if (login.knownHostsGiven || login.knownHostsOverConfig) {
            options.add("-oUserKnownHostsFile=" + (login.knownHosts.isEmpty() ? "none" : quoted(login.knownHosts)));
            options.add("-oGlobalKnownHostsFile=none");
            bastion.add(
                    "-oGlobalKnownHostsFile=" + quoted(Lists.concat(login.knownHosts, Settings.MACHINES_KNOWN_HOSTS)));
        }
        if (login.agent != null) {
            options.add("-oIdentityAgent=" + quoted(List.of(login.agent)));
            bastion.add("-oIdentityAgent=" + quoted(List.of(login.agent)));
        }
        var alias = byName ? plain("name", host.name(), HOST) : address;
        return new SshArguments(alias, address, List.copyOf(options), List.copyOf(bastion));
    }

    /** Adds options that override the others: ssh takes the first value. */
    SshArguments with(String... first) {
        return new SshArguments(alias, address, Lists.concat(List.of(first), options), bastion);
    }

    /** The same for the host's bastions. */
    SshArguments withBastion(String... first) {
        return new SshArguments(alias, address, options, Lists.concat(List.of(first), bastion));
    }

    /** For a control master, which runs no command: ssh refuses -N beside another session type. */
    SshArguments asMaster() {
        var others =
                options.stream().filter(it -> !it.startsWith("-oSessionType")).toList();
        return new SshArguments(alias, address, others, bastion).with("-M", "-N");
    }

    /** For a tunnel through the control socket. ProxyCommand keeps ssh from connecting by itself. */
    SshArguments forwarding(String target, int port) {
        var socket = options.stream().filter(it -> it.startsWith("-S")).toList();
        return new SshArguments(alias, address, socket, List.of())
                .with("-F/dev/null", "-v", "-oProxyCommand=false", "-W[" + target + "]:" + port);
    }

    SshArguments within(Duration timeout) {
        var option = "-oConnectTimeout=" + timeout.toSeconds();
        return with(option).withBastion(option);
    }

    SshArguments withoutPrompts() {
        return with("-oBatchMode=yes").withBastion("-oBatchMode=yes");
    }

    private static List<String> identities(List<LoginKey> keys) {
        return keys.stream()
                .flatMap(key -> Stream.ofNullable(key.file()).filter(file -> key.required() || Files.exists(file)))
                .map(file -> "-oIdentityFile=" + quoted(List.of(file)))
                .toList();
    }

    private static String quoted(List<Path> files) {
        return files.stream()
                .map(file -> file.toAbsolutePath().toString().replace(File.separatorChar, '/'))
                .map(file ->
                        '"' + plain("path of a key, agent or known_hosts file", file, "[^\"\\\\%$\\p{Cntrl}]+") + '"')
                .collect(Collectors.joining(" "));
    }

    /** The message leaves the value out, because people write passwords into users and addresses. */
    private static String plain(String what, String value, String pattern) {
        if (!value.matches(pattern)) {
            throw new IllegalArgumentException(
                    "the " + what
                            + " has characters that ssh or a shell would interpret: change it, or set it in your SSH configuration instead");
        }
        return value;
    }

    private static void refuse(Settings login, boolean given, String what) {
        if (given) {
            throw new IllegalArgumentException(Remedy.SYSTEM_SSH.in(login.wording) + " does not work with " + what);
        }
    }
}

package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.ContainerRuntime;
import io.kha.HttpProxy;
import io.kha.Secret;
import io.kha.internal.model.IpFamily;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.util.Lists;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The files with a proxy's variables, in a form that both systemd and a shell read. */
public final class ProxyFiles {
    /** The proxy for packages; ops.sh and update.sh read it. */
    public static final String PACKAGES = "/etc/kha/proxy.env";

    /** The runtime's own copy, which changes only together with a restart. */
    public static final String RUNTIME = "/etc/kha/runtime-proxy.env";

    /** The exceptions for both. A file apart, so that a new host does not restart all runtimes. */
    public static final String EXCEPTIONS = "/etc/kha/no-proxy.env";

    private static final String NOTE = "# Written by kha.\n";
    private static final String EXCEPT = ", except for the cluster";
    private static final Pattern ADDRESS =
            Pattern.compile("(?m)^http_proxy='(\\w+://)(?:([%\\w]*):([%\\w]*)@)?([^'@]+)'$");
    private static final Pattern NO_PROXY = Pattern.compile("(?m)^# \\S+" + EXCEPT + ", (.+)$");
    private static final Pattern ESCAPED = Pattern.compile("%(\\p{XDigit}{2})|(.)");

    private ProxyFiles() {}

    /** The variables with the proxy's address and login. */
    public static Secret address(HttpProxy proxy, String salt) {
        var login = proxy.password()
                .map(password -> escaped(proxy.user().orElseThrow().getBytes(StandardCharsets.UTF_8)) + ":"
                        + escaped(password.reveal()) + "@");
        var url = proxy.url().replace("://", "://" + login.orElse(""));
        return Secret.of(NOTE + "# " + salt + "\n" + variable("http_proxy", url) + variable("https_proxy", url));
    }

    /** The variables with what is reached without the proxy. Network plugins inherit them from the runtime, and ask the API. */
    public static String exceptions(HttpProxy proxy, Cluster cluster) {
        var names = new LinkedHashSet<>(List.of(
                "localhost",
                "127.0.0.1",
                "::1",
                ".svc",
                "." + cluster.dnsDomain(),
                IpFamily.serviceSubnets(cluster),
                IpFamily.podSubnets(cluster),
                cluster.endpoint().address()));
        names.addAll(proxy.noProxy());
        cluster.hosts().forEach(host -> names.addAll(Lists.with(IpFamily.addresses(cluster, host), host.name())));
        names.remove("");
        return NOTE + variable("no_proxy", String.join(",", names));
    }

    /** The path of {@link #dropIn} on the host. */
    public static String dropInPath(ContainerRuntime runtime) {
        return "/etc/systemd/system/" + Runtimes.unit(runtime) + ".d/kha-proxy.conf";
    }

    /** The runtime's drop-in. It names files, because `systemctl show` tells every user what {@code Environment} has. Its comment makes other exceptions a change. */
    public static String dropIn(HttpProxy proxy) {
        return NOTE + "# " + proxy.url() + EXCEPT
                + proxy.noProxy().stream().map(", "::concat).collect(Collectors.joining())
                + "\n[Service]\nEnvironmentFile=-" + RUNTIME + "\nEnvironmentFile=-" + EXCEPTIONS + "\n";
    }

    /** The proxy that the texts of {@link #address} and {@link #dropIn} were written for; empty if the first has none. */
    public static Optional<HttpProxy> read(String address, String dropIn) {
        var url = ADDRESS.matcher(address);
        if (!url.find()) {
            return Optional.empty();
        }
        var proxy = HttpProxy.at(url.group(1) + url.group(4));
        if (url.group(2) != null) {
            proxy = proxy.user(new String(unescaped(url.group(2)), StandardCharsets.UTF_8))
                    .password(Secret.of(unescaped(url.group(3))));
        }
        var names = NO_PROXY.matcher(dropIn);
        return Optional.of(names.find() ? proxy.noProxy(names.group(1).split(", ", -1)) : proxy);
    }

    private static byte[] unescaped(String text) {
        var bytes = new ByteArrayOutputStream();
        ESCAPED.matcher(text)
                .results()
                .forEach(each -> bytes.write(
                        each.group(1) == null ? each.group(2).charAt(0) : HexFormat.fromHexDigits(each.group(1))));
        return bytes.toByteArray();
    }

    /** apt reads only the small name, and Go prefers the capital one. */
    private static String variable(String name, String value) {
        return name + "='" + value + "'\n" + name.toUpperCase(Locale.ROOT) + "='" + value + "'\n";
    }

    private static String escaped(byte[] bytes) {
        var text = new StringBuilder();
        for (byte each : bytes) {
            text.append(
                    each > 0 && Character.isLetterOrDigit(each)
                            ? Character.toString(each)
                            : "%" + HexFormat.of().withUpperCase().toHexDigits(each));
        }
        return text.toString();
    }
}

package io.kha.internal.render;

import io.kha.RegistryLogin;
import io.kha.Secret;
import io.kha.internal.util.Base64Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The logins of registries, as containerd and Docker read them. */
public final class LoginFiles {
    private static final String DOCKER_HUB = "docker.io";
    private static final String HUB_FOR_DOCKER = "https://index.docker.io/v1/";

    /** A registry and its login, in either file. */
    private static final Pattern WRITTEN = Pattern.compile(
            "\"([^\"]+)\"(?:\\.auth]\\s*auth = |: \\{\"auth\": )\"((?:[A-Za-z0-9+/]{4})*+(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?)\"");

    /** Docker's logins for kha's and kubeadm's pulls; ops.sh and run.sh name its folder. While it exists, the kubelet's file is kha's too. */
    public static final String DOCKER = "/etc/kha/docker/config.json";

    private LoginFiles() {}

    /**
     * Returns containerd's configuration with these logins in kha's block. No other place serves kubeadm, the sandbox image and mirrors alike: containerd 1
     * does not merge the tables of imported files, and sends the headers of hosts.toml to no token server.
     */
    public static String containerd(String configuration, Map<String, RegistryLogin> logins, String salt) {
        if (logins.isEmpty() && !KhaBlock.isIn(configuration)) {
            return configuration;
        }
        var lines = new ArrayList<String>();
        for (var plugin : ContainerdRegistries.plugins(configuration)) {
            logins.forEach((registry, login) -> {
                lines.add("[plugins." + plugin + ".registry.configs.\"" + host(registry) + "\".auth]");
                lines.add("  auth = \"" + encoded(login) + "\" # " + salt); // diffs mask this line
            });
        }
        return KhaBlock.in(configuration.isBlank() ? "version = 2\n" : configuration)
                .with(lines, List::size);
    }

    /** Returns containerd's configuration without kha's logins. */
    public static String without(String configuration) {
        return containerd(configuration, Map.of(), "");
    }

    /** Whether somebody else's lines have a login for a registry. containerd does not start with a table that is there twice. */
    public static boolean hasOther(String configuration, String registry) {
        var name = "[\"']?" + Pattern.quote(host(registry)) + "[\"']?\\s*";
        return Pattern.compile("(?m)^[^#\\n]*\\bconfigs\\s*\\.\\s*" + name + "(\\.\\s*auth\\b|][^\\[]*^\\s*auth\\b)")
                .matcher(without(configuration))
                .find();
    }

    /** The {@code config.json} of the program docker and of the kubelet. */
    public static Secret docker(Map<String, RegistryLogin> logins, String salt) {
        return Secret.of(logins.entrySet().stream()
                .map(each -> "  \"" + (each.getKey().equals(DOCKER_HUB) ? HUB_FOR_DOCKER : each.getKey())
                        + "\": {\"auth\": \"" + encoded(each.getValue()) + "\"}")
                .collect(Collectors.joining(",\n", "{\"kha\": \"" + salt + "\", \"auths\": {\n", "\n}}\n")));
    }

    /** The logins that {@link #containerd} has written; not those of others. */
    public static Map<String, RegistryLogin> inContainerd(String configuration) {
        return read(String.join("\n", KhaBlock.in(configuration).own()), host(DOCKER_HUB));
    }

    /** The logins that {@link #docker} has written. */
    public static Map<String, RegistryLogin> inDocker(String file) {
        return read(file, HUB_FOR_DOCKER);
    }

    private static Map<String, RegistryLogin> read(String text, String hub) {
        var logins = new TreeMap<String, RegistryLogin>();
        WRITTEN.matcher(text).results().forEach(found -> {
            var login = Base64Text.decode(found.group(2)).split(":", 2);
            logins.put(
                    found.group(1).equals(hub) ? DOCKER_HUB : found.group(1),
                    new RegistryLogin(login[0], Secret.of(login.length > 1 ? login[1] : "")));
        });
        return logins;
    }

    /** containerd finds a login by the host that it connects to. */
    private static String host(String registry) {
        return registry.equals(DOCKER_HUB) ? "registry-1.docker.io" : registry;
    }

    private static String encoded(RegistryLogin login) {
        return Base64Text.encode(login.user() + ":" + login.password().revealText());
    }
}

package io.kha.internal.render;

import io.kha.RegistryLogin;
import io.kha.Secret;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The logins of registries, as containerd and Docker read them. */
public final class LoginFiles {
    private static final String DOCKER_HUB = "docker.io";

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
        logins.forEach((registry, login) -> {
            lines.add("[plugins." + ContainerdRegistries.plugin(configuration) + ".registry.configs.\"" + host(registry)
                    + "\".auth]");
            lines.add("  auth = \"" + encoded(login) + "\" # " + salt); // diffs mask this line
        });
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
                .map(each -> "  \"" + (each.getKey().equals(DOCKER_HUB) ? "https://index.docker.io/v1/" : each.getKey())
                        + "\": {\"auth\": \"" + encoded(each.getValue()) + "\"}")
                .collect(Collectors.joining(",\n", "{\"kha\": \"" + salt + "\", \"auths\": {\n", "\n}}\n")));
    }

    /** containerd finds a login by the host that it connects to. */
    private static String host(String registry) {
        return registry.equals(DOCKER_HUB) ? "registry-1.docker.io" : registry;
    }

    private static String encoded(RegistryLogin login) {
        return Base64.getEncoder()
                .encodeToString((login.user() + ":" + login.password().revealText()).getBytes(StandardCharsets.UTF_8));
    }
}

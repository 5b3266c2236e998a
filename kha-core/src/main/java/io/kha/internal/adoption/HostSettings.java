package io.kha.internal.adoption;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.internal.render.ContainerdConfig;
import io.kha.internal.render.ContainerdRegistries;
import io.kha.internal.render.HostsFile;
import io.kha.internal.render.KubeadmDocuments;
import io.kha.internal.render.LoginFiles;
import io.kha.internal.render.RegistryHosts;
import io.kha.internal.render.TomlText;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Engine;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a node has beside kubeadm's files: containerd's settings, {@link ExtraArgs}, and names in /etc/hosts. */
public record HostSettings(Seen seen) {
    public static final Read.File REGISTRIES = Read.file(ContainerdRegistries.FOLDER);
    private static final Read.File HOSTS = Read.text("/etc/hosts");
    static final List<Read<?>> READS = Lists.with(ExtraArgs.READS, REGISTRIES, HOSTS, Read.text(ContainerdConfig.PATH));

    /** Prints tables and keys, but no values: headers may have passwords. A table with credentials is only {@code [}. */
    private static final Read.Command REGISTRY_KEYS = Read.passing(
            "grep",
            "-RHoE",
            "--include=hosts.toml",
            "^\\s*(\\[([^@#]*])?|[A-Za-z_-]+\\s*=)",
            ContainerdRegistries.FOLDER);

    private static final Read.Command DEFAULTS = Read.command("containerd", "config", "default");

    /** Few hosts need these, so a plan asks for them only then. */
    public static final List<Read<?>> FURTHER = List.of(REGISTRY_KEYS, DEFAULTS);

    private static final Pattern KEY_LINE = Pattern.compile("(?m)^.*?certs\\.d/([^/]+)/hosts\\.toml:\\s*(.*?)[\\s=]*$");

    /** What kha gives a new host in its own way, or checks there. */
    private static final Pattern OF_KHA = Pattern.compile("(.*\\.)?(version|sandbox(_image)?|SystemdCgroup|bin_dirs?"
            + "|conf_dir|runc\\.runtime_type|image_pull_with_sync_fs)=.*"
            + "|.*config_path=./etc/containerd/certs\\.d\\b.*|path=./var/lib/containerd/opt.");

    private String configuration() {
        return seen.text(ContainerdConfig.PATH);
    }

    /** The lines of {@link #REGISTRY_KEYS} by registry. */
    private Map<String, List<String>> registries() {
        var all = new TreeMap<String, List<String>>();
        var folder = ContainerdRegistries.folder(configuration()).orElse(ContainerdRegistries.FOLDER);
        if (folder.equals(REGISTRIES.path()) && seen.get(REGISTRIES).exists()) {
            KEY_LINE.matcher(seen.get(REGISTRY_KEYS).out())
                    .results()
                    .forEach(line -> all.computeIfAbsent(line.group(1), _ -> new ArrayList<>())
                            .add(line.group(2)));
        }
        return all;
    }

    /** The mirrors of each registry. Those in the configuration itself make containerd ignore the folder. */
    Map<String, List<String>> mirrors() {
        var all = new TreeMap<>(ContainerdRegistries.mirrors(configuration()));
        if (all.isEmpty()) {
            registries().forEach((registry, lines) -> all.put(registry, RegistryHosts.mirrors(lines)));
        }
        all.values().removeIf(List::isEmpty);
        return all;
    }

    /** Whether the host has mirrors in a folder that most versions of containerd read only if told to. */
    boolean hasUnnamedFolder() {
        return ContainerdRegistries.folder(configuration()).isEmpty()
                && ContainerdRegistries.mirrors(configuration()).isEmpty()
                && !mirrors().isEmpty();
    }

    /** The addresses in /etc/hosts of the names that a host has to resolve to join and to pull images. */
    Map<String, List<String>> names(Cluster cluster) {
        var all = new TreeMap<String, List<String>>();
        Stream.of(
                        Stream.of(cluster.endpoint().address()),
                        cluster.images().repository().stream(),
                        cluster.images().mirrors().keySet().stream(),
                        cluster.images().mirrors().values().stream().flatMap(List::stream))
                .flatMap(each -> each)
                .map(address -> address.replaceFirst("^\\w+://", "").replaceFirst("[:/].*", ""))
                .filter(name -> Ip.isDnsName(name) && !name.equals("localhost"))
                .forEach(name -> all.put(name, HostsFile.resolve(seen.text(HOSTS.path()), name)));
        cluster.hosts().forEach(host -> all.remove(host.name()));
        all.values().removeIf(List::isEmpty);
        return all;
    }

    /** Whether a master resolves the endpoint's name to its own apiserver, as KubeKey's do. That stays so. */
    public boolean isOwnEndpoint(Cluster cluster) {
        var addresses =
                HostsFile.resolve(seen.text(HOSTS.path()), cluster.endpoint().address());
        return cluster.masters().contains(seen.host())
                && cluster.endpoint().port() == cluster.kubeadm().bindPort()
                && !addresses.isEmpty()
                && addresses.stream().allMatch(Ip::isLoopback);
    }

    /** The settings that the definition would not give a host, by names without secrets. The values are for comparisons. */
    public Map<String, String> unsaid(Cluster cluster, Host host) {
        var all = new TreeMap<String, String>();
        var files = cluster.system().files().keySet();
        if (cluster.binaries().isEmpty()
                && files.stream()
                        .noneMatch(path -> path.matches("/etc/(default|sysconfig|systemd/system)/kubelet.*"))) {
            var extra = new ExtraArgs(seen);
            var flags = extra.flags();
            flags.keySet()
                    .removeAll(KubeadmDocuments.flags(cluster, host, Kubeadm.Component.KUBELET)
                            .keySet());
            flags.forEach((flag, value) -> all.put("--" + flag + " in " + extra.place(flag), value));
        }
        var others = HostsFile.otherNames(seen.text(HOSTS.path()), Lists.concat(cluster.hosts(), cluster.leaving()));
        Stream.concat(names(cluster).keySet().stream(), others.stream())
                .filter(name -> !cluster.system().hosts().containsKey(name))
                .forEach(name -> all.put(name + " in " + HOSTS.path(), ""));
        if (cluster.runtime().engine() == Engine.CONTAINERD) {
            mirrors().forEach((registry, mirrors) -> {
                var defined = cluster.images().mirrors().getOrDefault(registry, List.of());
                if (!defined.containsAll(mirrors) && !files.contains(RegistryHosts.path(REGISTRIES.path(), registry))) {
                    all.put("the mirrors of " + registry, mirrors.toString());
                }
            });
            registries().forEach((registry, lines) -> {
                var path = RegistryHosts.path(REGISTRIES.path(), registry);
                var mirrors = RegistryHosts.mirrors(lines);
                lines.stream()
                        .filter(key -> !key.matches("\\[.+|capabilities") && !files.contains(path))
                        .filter(key -> !key.equals("server") || mirrors.isEmpty())
                        .filter(key -> !key.equals("override_path")
                                || !mirrors.stream().allMatch(RegistryHosts::overridesPath))
                        .map(key -> key.equals("[") ? "a mirror with credentials" : key)
                        .forEach(key -> all.put(key + " in " + path, ""));
            });
            edits().forEach((key, value) -> all.put(key + " in " + ContainerdConfig.PATH, value));
        }
        return all;
    }

    /** The keys of containerd's file that are neither kha's nor defaults. Tables differ by format, so they are not compared. */
    private Map<String, String> edits() {
        var edits = new TreeMap<String, String>();
        new TomlText(LoginFiles.without(configuration())).givenBack().values().forEach((path, value) -> {
            int first = path.getFirst().equals("plugins") && path.size() > 2 ? 2 : 0;
            var name = String.join(".", path.subList(first, path.size()));
            var isOwn = value.isEmpty()
                    || OF_KHA.matcher(name + "=" + value).matches()
                    || name.matches("registry\\.mirrors\\..*\\.endpoint")
                    || (name.equals("imports")
                            && TomlText.strings(value).stream().allMatch(it -> it.matches(".*/(config|\\*)\\.toml")));
            if (!isOwn && !isDefault(path.getLast(), value)) {
                edits.put(name, value);
            }
        });
        return edits;
    }

    private boolean isDefault(String key, String value) {
        var usual = seen.get(DEFAULTS)
                .out()
                .lines()
                .map(HostSettings::plain)
                .filter(line -> line.startsWith(key + "="))
                .map(line -> line.substring(key.length() + 1))
                .toList();
        return usual.isEmpty() ? plain(value).matches("false|0|0s|\\[]|") : usual.contains(plain(value));
    }

    private static String plain(String value) {
        return value.replaceAll("[\\s\"']", "");
    }
}

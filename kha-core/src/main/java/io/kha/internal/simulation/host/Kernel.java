package io.kha.internal.simulation.host;

import io.kha.internal.recipe.host.SysctlFiles;
import io.kha.internal.simulation.faults.OpFailure;
import io.kha.testing.Program;
import io.kha.transport.CommandAnswer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Modules and settings of one host's kernel. Guarded by the fleet's lock. */
public final class Kernel {
    private static final java.util.regex.Pattern MODULES = java.util.regex.Pattern.compile(
            "overlay|br_netfilter|ip_vs(_\\w+)?|nf_conntrack(_ipv4)?|nf_tables|nft_\\w+|ip6?_tables|ip6?table_\\w+|xt_\\w+|vxlan|dummy|tun"
                    + "|iscsi_tcp|dm[_-]crypt|nfs|sunrpc|rbd|nvme[_-]tcp|wireguard");
    private static final Map<String, String> DEFAULTS = Map.ofEntries(
            Map.entry("net.ipv4.ip_forward", "0"),
            Map.entry("net.ipv4.ip_nonlocal_bind", "0"),
            Map.entry("net.ipv4.conf.all.forwarding", "0"),
            Map.entry("net.ipv4.conf.default.forwarding", "0"),
            Map.entry("net.ipv4.conf.all.rp_filter", "2"),
            Map.entry("net.ipv4.conf.default.rp_filter", "2"),
            Map.entry("net.ipv4.tcp_keepalive_time", "7200"),
            Map.entry("net.ipv4.tcp_keepalive_intvl", "75"),
            Map.entry("net.ipv4.tcp_keepalive_probes", "9"),
            Map.entry("net.ipv6.conf.all.forwarding", "0"),
            Map.entry("net.ipv6.conf.default.forwarding", "0"),
            Map.entry("net.core.somaxconn", "4096"),
            Map.entry("net.ipv4.ip_local_port_range", "32768\t60999"),
            Map.entry("vm.nr_hugepages", "0"),
            Map.entry("vm.swappiness", "60"),
            Map.entry("vm.overcommit_memory", "0"),
            Map.entry("vm.panic_on_oom", "0"),
            Map.entry("vm.max_map_count", "65530"),
            Map.entry("kernel.panic", "0"),
            Map.entry("kernel.panic_on_oops", "0"),
            Map.entry("kernel.keys.root_maxkeys", "1000000"),
            Map.entry("kernel.keys.root_maxbytes", "25000000"),
            Map.entry("kernel.pid_max", "4194304"),
            Map.entry("fs.file-max", "9223372036854775807"),
            Map.entry("fs.inotify.max_user_instances", "128"),
            Map.entry("fs.inotify.max_user_watches", "65536"));
    private static final Map<String, Map<String, String>> BY_MODULE = Map.of(
            "br_netfilter",
            Map.of("net.bridge.bridge-nf-call-iptables", "1", "net.bridge.bridge-nf-call-ip6tables", "1"),
            "nf_conntrack",
            Map.of("net.netfilter.nf_conntrack_max", "262144", "net.netfilter.nf_conntrack_udp_timeout", "30"));

    String release = "6.1.0-28-amd64";

    /** The settings with which it boots. */
    final Map<String, String> defaults = new TreeMap<>(DEFAULTS);

    /** The modules that are there only once a package has brought their file. */
    final Map<String, String> packaged = new TreeMap<>();

    private final String hostname;
    private final transient Files files;
    private final TreeMap<String, String> settings = new TreeMap<>(DEFAULTS);
    private final TreeSet<String> modules = new TreeSet<>();

    Kernel(String hostname, Files files) {
        this.hostname = hostname;
        this.files = files;
    }

    public String setting(String key) {
        return settings.getOrDefault(key, key.equals("kernel.hostname") ? hostname : "");
    }

    public void set(String key, String value) {
        if (key.equals("kernel.hostname")) {
            settings.put(key, value);
        }
        if (!settings.containsKey(key)) {
            throw new OpFailure(1, "the kernel has no setting /proc/sys/" + key.replace('.', '/') + "\n");
        }
        withPaths(paths -> SysctlFiles.set(paths, path(key), value));
    }

    /** Sets a value. A setting that the kernel lacked is there from now on, and has this value after a boot. */
    public void give(String key, String value) {
        if (setting(key).isEmpty() && settings.putIfAbsent(key, value) == null) {
            defaults.put(key, value);
        }
        set(key, value);
    }

    public java.util.SortedSet<String> modules() {
        return new TreeSet<>(modules);
    }

    boolean has(String module) {
        var file = packaged.get(module);
        return MODULES.matcher(module).matches() && (file == null || files.isFile(file));
    }

    /** What {@code modprobe --dry-run --verbose} says. */
    CommandAnswer toLoad(String module) {
        return has(module)
                ? Program.ok(modules.contains(module) ? "" : "insmod " + module + ".ko\n")
                : Program.failed(1, "modprobe: FATAL: Module " + module + " not found\n");
    }

    /** kha's script {@code sysctl-back FILE VALUE..}. */
    public void setBack(List<String> pairs) {
        for (int i = 0; i < pairs.size(); i += 2) {
            var key = pairs.get(i).substring("/proc/sys/".length()).replace('/', '.');
            if (settings.containsKey(key)) {
                set(key, pairs.get(i + 1));
            }
        }
    }

    public void load(String module) {
        if (!has(module)) {
            throw new OpFailure(
                    1, "modprobe: FATAL: Module " + module + " not found in directory /lib/modules/" + release);
        }
        if (modules.add(module)) {
            settings.putAll(BY_MODULE.getOrDefault(module, Map.of()));
        }
    }

    /** Starts anew from what the files say. */
    void boot() {
        modules.clear();
        settings.clear();
        settings.putAll(defaults);
        lines("/etc/modules-load.d").forEach(this::load);
        withPaths(new SysctlFiles(files.listed())::apply);
    }

    private static String path(String key) {
        return key.replace('.', '/');
    }

    /** Changes them by their names below /proc/sys. */
    private void withPaths(Consumer<Map<String, String>> change) {
        var paths = new TreeMap<String, String>();
        settings.forEach((key, value) -> paths.put(path(key), value));
        change.accept(paths);
        paths.forEach((path, value) -> settings.put(path.replace('/', '.'), value));
    }

    private java.util.List<String> lines(String folder) {
        return files.below(folder).stream()
                .filter(p -> p.endsWith(".conf"))
                .flatMap(p -> files.text(p).lines())
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#") && !line.startsWith(";"))
                .toList();
    }
}

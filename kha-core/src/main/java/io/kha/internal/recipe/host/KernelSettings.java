package io.kha.internal.recipe.host;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.model.KernelNeeds;
import io.kha.internal.recipe.base.HostFiles;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sets the kernel settings for routing between pods, now and at each boot, even if other files on the host say otherwise. */
public final class KernelSettings extends NamedStep {
    /** Ubuntu's firewall applies this file after systemd has applied all others. */
    public static final String UFW = "/etc/ufw/sysctl.conf";

    private static final Pattern UFW_ON = Pattern.compile("(?im)^\\s*ENABLED\\s*=\\s*[\"']?yes");
    private static final String ON = "1";
    private static final String FORWARD = "net.ipv4.ip_forward";
    private static final String FORWARD_V6 = "net.ipv6.conf.all.forwarding";
    private static final String FORWARD_LATER =
            "net.ipv4.conf.default.forwarding"; // for interfaces that are made later

    private static Map<String, String> settings(Cluster cluster) {
        var settings = new TreeMap<>(Map.of(
                "net.bridge.bridge-nf-call-ip6tables", ON, "net.bridge.bridge-nf-call-iptables", ON, FORWARD, ON));
        if (RouterAdvertisements.matter(cluster)) {
            settings.put(FORWARD_V6, ON);
            settings.put("net.ipv6.conf.default.forwarding", ON);
        }
        return settings;
    }

    /** The settings without which no pod network works. Only some networks need the others. */
    static List<Read.Sysctl> forwarding(Cluster cluster) {
        return Stream.of(FORWARD, FORWARD_V6)
                .filter(settings(cluster)::containsKey)
                .map(Read.Sysctl::new)
                .toList();
    }

    /** What a kubelet expects of its host if it must not set these itself, as in kubespray's clusters. */
    private static Map<String, String> ofKubelet(Cluster cluster, Host host) {
        var protects = Where.isNode(cluster, host)
                && String.valueOf(cluster.node(host).kubelet().get("protectKernelDefaults"))
                        .equals("true");
        return protects ? new TreeMap<>(KernelNeeds.OF_KUBELET) : Map.of();
    }

    public KernelSettings() {
        super(StepId.HOST_SYSCTL, "kernel settings are set");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<Read<?>>(List.of(
                Read.text(Names.SYSCTL), Read.text(Names.SYSCTL_LAST), HostFiles.READ, new Read.Sysctl(FORWARD_LATER)));
        settings(scope.cluster()).keySet().forEach(key -> reads.add(new Read.Sysctl(key)));
        ofKubelet(scope.cluster(), scope.host()).keySet().forEach(key -> reads.add(new Read.Sysctl(key)));
        reads.addAll(RouterAdvertisements.reads(scope.cluster()));
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var settings = settings(fleet.cluster());
        var advertisements = RouterAdvertisements.of(seen, fleet.cluster());
        var kubelet = ofKubelet(fleet.cluster(), seen.host());
        var text = advertisements.lines()
                + text(settings.keySet())
                + kubelet.entrySet().stream()
                        .map(it -> it.getKey() + " = " + it.getValue() + "\n")
                        .collect(Collectors.joining());
        var ops = new ArrayList<Op>(NeededOps.text(seen, Names.SYSCTL, text));
        var reason = "settings are missing, or not set at each boot";

        var files = new TreeMap<>(HostFiles.of(seen));
        files.put(Names.SYSCTL, text);
        files.remove(Names.SYSCTL_LAST);
        if (seen.get(Read.text(Names.SYSCTL_LAST)).isFile()) {
            files.put(Names.SYSCTL_LAST, seen.text(Names.SYSCTL_LAST));
        }
        var byFirewall = undoing(Map.of(Names.SYSCTL, files.getOrDefault(UFW, "")), settings.keySet());
        if (isUfwOn(files) && !byFirewall.isEmpty()) {
            return Reported.refused(
                    fleet,
                    seen.host().name(),
                    UFW + " turns off settings that pods need, each time the firewall starts",
                    names(byFirewall),
                    Remedies.of("set them to 1 in that file"));
        }
        if (!hold(files, settings.keySet())) {
            files.remove(Names.SYSCTL_LAST);
            var undoing = undoing(files, settings.keySet());
            var keys = new LinkedHashSet<>(settings.keySet());
            undoing.forEach(line -> keys.add(SysctlFiles.key(line.key())));
            files.put(Names.SYSCTL_LAST, text(keys));
            var others = undoing.stream().map(SysctlFiles.Line::file).distinct().collect(Collectors.joining(", "));
            if (!hold(files, settings.keySet())) {
                return Reported.refused(
                        fleet,
                        seen.host().name(),
                        others + " turns off settings that pods need, at each boot",
                        names(undoing),
                        Remedies.of("remove these settings from the file, or rename the file so that it sorts before "
                                + Names.SYSCTL_LAST));
            }
            ops.addAll(NeededOps.text(seen, Names.SYSCTL_LAST, text(keys)));
            reason = "the next boot would turn settings off, because of " + others;
        }
        ops.addAll(advertisements.ops()); // before forwarding, which drops advertised routes at once
        Stream.of(settings, kubelet)
                .flatMap(each -> each.entrySet().stream())
                .filter(it -> !seen.get(new Read.Sysctl(it.getKey())).equals(it.getValue()))
                .forEach(it -> ops.add(new Op.Sysctl(it.getKey(), it.getValue())));
        if (seen.get(new Read.Sysctl(FORWARD)).equals(ON)
                && seen.get(new Read.Sysctl(FORWARD_LATER)).equals("0")) {
            ops.add(new Op.Sysctl(FORWARD_LATER, ON));
        }
        return Decision.of(reason, ops);
    }

    /** Whether {@link HostFiles} show that ufw starts at boot. */
    public static boolean isUfwOn(Map<String, String> files) {
        return UFW_ON.matcher(files.getOrDefault("/etc/ufw/ufw.conf", "")).find();
    }

    /** The lines that turn a needed setting off. */
    private static List<SysctlFiles.Line> undoing(Map<String, String> files, Set<String> settings) {
        return new SysctlFiles(files)
                .lines().stream()
                        .filter(l -> !l.value().orElse(ON).equals(ON)
                                && watched(settings).stream().anyMatch(l::names))
                        .toList();
    }

    private static String names(List<SysctlFiles.Line> lines) {
        return lines.stream().map(line -> SysctlFiles.key(line.key())).collect(Collectors.joining(", "));
    }

    private static String text(Set<String> keys) {
        return keys.stream().map(key -> key + " = " + ON + "\n").collect(Collectors.joining());
    }

    /** The settings that must be on, as paths. */
    private static Set<String> watched(Set<String> settings) {
        var paths = new TreeSet<>(Set.of("net/ipv4/conf/all/forwarding", SysctlFiles.path(FORWARD_LATER)));
        settings.forEach(key -> paths.add(SysctlFiles.path(key)));
        return paths;
    }

    /** Whether all settings are on after a boot, and after a restart of systemd-sysctl. */
    private static boolean hold(Map<String, String> files, Set<String> settings) {
        var sysctl = new SysctlFiles(files);
        for (var before : List.of("0", ON)) {
            var kernel = new TreeMap<String, String>();
            watched(settings).forEach(path -> kernel.put(path, before));
            sysctl.apply(kernel);
            if (!kernel.values().stream().allMatch(ON::equals)) {
                return false;
            }
        }
        return true;
    }
}

package io.kha.internal.recipe.system;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.internal.model.KernelNeeds;
import io.kha.internal.recipe.base.Distribution;
import io.kha.internal.recipe.base.OsRelease;
import io.kha.internal.recipe.host.SysctlFiles;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Tells which of the definition's settings and values a host's kernel takes.
 *
 * @param now the host without the plan's changes
 */
record SysctlKernel(Seen now, Cluster cluster) {
    /** No module adds settings to these folders. */
    private static final Pattern BUILT_IN = Pattern.compile("(vm|user|fs(\\.inotify)?|net\\.(core|ipv4))\\.[^.]+");

    /** Lists, masks and texts, which can look like a number. */
    private static final Pattern NO_NUMBER = Pattern.compile(".*(ports|mask|bitmap|name|pattern)");

    /** The interfaces that a module makes when it is loaded. */
    private static final Pattern OF_MODULE =
            Pattern.compile(".*\\.(tunl|sit|gre|gretap|erspan|ip6tnl|ip6gre|ip6?_vti|bond|dummy|ifb)0\\..*");

    private static final Pattern HEX = Pattern.compile("\\b0[xX](\\p{XDigit}+)\\b");

    static SysctlKernel of(Seen seen, Fleet fleet) {
        return new SysctlKernel(fleet.advisory().seen(seen.host()), fleet.cluster());
    }

    static List<Read<?>> reads(String name, Scope scope) {
        return Lists.concat(
                List.<Read<?>>of(new Read.Sysctl(name), file(name), ofNewInterfaces(name)),
                OsRelease.READS,
                new SystemModules().reads(scope),
                SystemPackages.bringing(scope.host(), scope.cluster()));
    }

    private static Read.File file(String name) {
        return Read.file("/proc/sys/" + SysctlFiles.path(name));
    }

    private static Read.Sysctl ofNewInterfaces(String name) {
        return new Read.Sysctl(name.replaceFirst("^(net\\.ipv[46]\\.(conf|neigh))\\.(?!all\\.)[^.]+", "$1.default"));
    }

    /** A setting can also be there and empty, as ip_local_reserved_ports is. */
    private boolean lacks(String name) {
        return now.get(new Read.Sysctl(name)).isEmpty() && !now.get(file(name)).exists();
    }

    /** Whether only the setting's interface is missing, and no module brings it. udev makes the settings of sysctl.d when it appears. */
    boolean awaitsInterface(String name) {
        return name.startsWith("net.")
                && lacks(name)
                && !now.get(ofNewInterfaces(name)).isEmpty()
                && (!OF_MODULE.matcher(name).matches()
                        || SystemModules.missing(now, cluster).isEmpty());
    }

    /** Whether a module or a package can add the setting before it is made. An update cannot: the same kernel runs on. */
    private boolean mayGet(String name) {
        return !BUILT_IN.matcher(name).matches()
                && (!SystemModules.missing(now, cluster).isEmpty()
                        || !Distribution.of(now).missing(now, cluster).isEmpty());
    }

    /** Names all that an apply would fail at. Not for a step's decision: in an apply, the settings may have been read before their module came. */
    Optional<Diagnostic> refusal(Fleet fleet) {
        var faults = new ArrayList<String>();
        var wanted = new TreeMap<>(cluster.node(now.host()).system().sysctl());
        wanted.keySet().removeIf(name -> fleet.omits("sysctl." + name, now.host()));
        wanted.forEach((name, value) -> {
            var has = printed(now.get(new Read.Sysctl(name)));
            var numbers = has.replaceAll("-?[0-9]+", "(0|-?[1-9][0-9]*)"); // the kernel takes 010 for 8
            if (lacks(name) && !awaitsInterface(name) && !mayGet(name)) {
                faults.add("the kernel has no setting " + name);
            } else if (has.matches("-?[0-9]+( -?[0-9]+)*")
                    && !NO_NUMBER.matcher(name).matches()
                    && !printed(value).equals(has)
                    && !printed(value).matches(numbers)) {
                faults.add(name + " expects a value such as " + has + ", not " + value);
            }
        });
        return faults.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Diagnostic.error(
                                now.host().name(),
                                String.join("; ", faults),
                                "write names and values as `sysctl -a` prints them, without units; if a module has the setting, add it to the definition's modules"));
    }

    /** Warns of the settings that the kernel does not have, and that may still come. */
    Optional<Diagnostic> warning() {
        var names = cluster.node(now.host()).system().sysctl().keySet().stream()
                .filter(name -> !KernelNeeds.of(true).containsKey(name) && lacks(name))
                .sorted()
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Diagnostic.warning(
                                now.host().name(),
                                "the kernel does not have " + String.join(", ", names) + " yet",
                                "check the spelling. The settings of a network interface are applied when it appears. Other settings must come from a module or package in this plan"));
    }

    /** The kernel separates the numbers of one value by tabs. */
    static String words(String value) {
        return value.strip().replaceAll("\\s+", " ");
    }

    /** A value in the form in which it is compared: the kernel prints decimal numbers. */
    static String printed(String value) {
        return HEX.matcher(words(value)).replaceAll(hex -> new BigInteger(hex.group(1), 16).toString());
    }
}

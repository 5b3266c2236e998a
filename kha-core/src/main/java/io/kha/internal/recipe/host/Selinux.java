package io.kha.internal.recipe.host;

import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.model.Balancer;
import io.kha.internal.recipe.base.Distribution;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.runtime.Fapolicyd;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Lets nginx and keepalived do their work where SELinux is in force: nginx may listen on the definition's ports, connect to apiservers
 * and raise its limit of open files. keepalived may ask at any port of web servers. If the definition says so, SELinux becomes permissive
 * instead.
 */
public final class Selinux extends NamedStep implements Reviewer {
    /** 1 if SELinux is enforcing, 0 if permissive, and missing if SELinux is off. */
    private static final Read.File ENFORCE = Read.text("/sys/fs/selinux/enforce");

    private static final Read.File CONFIG = Read.text("/etc/selinux/config");
    private static final Read.File PORTS = Read.text("/var/lib/selinux/targeted/active/ports.local");
    private static final String BOOLEANS = "/sys/fs/selinux/booleans/";

    /** Without httpd_setrlimit, each of nginx's workers can open only 1024 files: 500 connections. */
    private static final List<String> NEEDED = List.of("httpd_can_network_connect", "httpd_setrlimit");

    public static final String TOOLS = "policycoreutils-python-utils";

    /** The ports that a web server may use in the family's policy. */
    private static final List<Integer> WEB = List.of(80, 81, 443, 488, 8008, 8009, 8443, 9000);

    private static final Pattern ENFORCING = Pattern.compile("(?m)^\\s*SELINUX\\s*=\\s*enforcing\\s*$");
    private static final Duration LONG = Duration.ofMinutes(5); // the whole policy is built anew

    public Selinux() {
        super(StepId.HOST_SELINUX, "SELinux lets the load balancer work");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<Read<?>>(List.of(ENFORCE, Fapolicyd.UNIT));
        if (scope.cluster().system().isSelinuxPermissive()) {
            reads.add(CONFIG);
        } else if (Balancer.on(scope.host(), scope.cluster()).isPresent()) {
            reads.addAll(List.of(PORTS, new Read.Package(TOOLS)));
            NEEDED.forEach(name -> reads.add(Read.text(BOOLEANS + name)));
        }
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var mode = seen.text(ENFORCE.path()).strip();
        if (mode.isEmpty()) {
            return Decision.satisfied();
        }
        return fleet.cluster().system().isSelinuxPermissive()
                ? permissive(seen, mode)
                : Balancer.on(seen.host(), fleet.cluster())
                        .map(balancer -> allowed(seen, balancer))
                        .orElseGet(Decision::satisfied);
    }

    @Override
    public Review review() {
        return new Review(
                Topic.PACKAGES, plan -> Lists.concat(confinedKubelets(plan.fleet()), Fapolicyd.warnings(plan.fleet())));
    }

    /** No refusal, because a host may have a policy of its user's. */
    private static List<Diagnostic> confinedKubelets(Fleet fleet) {
        var cluster = fleet.cluster();
        var hosts = fleet.answering(Where.nodes(cluster)).stream()
                .filter(host -> Known.orElse(() -> wouldConfine(fleet.seen(host)), false))
                .map(Host::name)
                .toList();
        return hosts.isEmpty() || cluster.system().isSelinuxPermissive()
                ? List.of()
                : List.of(Reported.warning(
                        fleet,
                        String.join(", ", hosts),
                        "SELinux is enforcing, and Debian's policy does not let the kubelet write its files, so it cannot start",
                        Remedies.of("set ", Remedy.SELINUX_PERMISSIVE, ", unless you have changed the policy for it")));
    }

    private static boolean wouldConfine(Seen seen) {
        return seen.text(ENFORCE.path()).strip().equals("1")
                && Distribution.of(seen).isDebian()
                && !Roles.isNode(seen);
    }

    private static Decision permissive(Seen seen, String mode) {
        var ops = new ArrayList<Op>();
        var text = ENFORCING.matcher(seen.text(CONFIG.path())).replaceAll("SELINUX=permissive");
        if (!text.equals(seen.text(CONFIG.path()))) {
            ops.add(NeededOps.rewritten(seen, CONFIG.path(), text));
        }
        if (mode.equals("1")) {
            ops.add(NeededOps.command(
                    List.of("setenforce", "0"), Duration.ofSeconds(30), Map.of(ENFORCE, Op.Unsettled.UNSETTLED)));
        }
        return Decision.of("SELinux is enforcing, and the definition wants it permissive", ops);
    }

    private static Decision allowed(Seen seen, Balancer balancer) {
        var ops = new ArrayList<Op>();
        var ports = new TreeSet<>(balancer.ports());
        ports.removeIf(port -> WEB.contains(port)
                || Pattern.compile("(?m)^portcon tcp " + port + " \\S*:http_port_t:")
                        .matcher(seen.text(PORTS.path()))
                        .find());
        if (!ports.isEmpty() && !seen.get(new Read.Package(TOOLS)).installed()) {
            ops.add(Distribution.of(seen).install(List.of(TOOLS)));
        }
        for (var port : ports) {
            ops.add(NeededOps.command(
                    List.of("semanage", "port", "-a", "-t", "http_port_t", "-p", "tcp", String.valueOf(port)),
                    LONG,
                    Map.of(PORTS, Op.Unsettled.UNSETTLED)));
        }
        var off = NEEDED.stream()
                .filter(name -> seen.text(BOOLEANS + name).startsWith("0"))
                .toList();
        if (!off.isEmpty()) {
            var argv = new ArrayList<>(List.of("setsebool", "-P"));
            off.forEach(name -> argv.add(name + "=1"));
            ops.add(NeededOps.command(
                    argv,
                    LONG,
                    off.stream()
                            .collect(Collectors.toMap(
                                    name -> Read.text(BOOLEANS + name), _ -> Op.Unsettled.UNSETTLED))));
        }
        return Decision.of("SELinux would block the load balancer's ports or connections", ops);
    }
}

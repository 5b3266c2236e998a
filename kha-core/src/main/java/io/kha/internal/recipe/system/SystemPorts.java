package io.kha.internal.recipe.system;

import io.kha.Cluster;
import io.kha.internal.model.PortRange;
import io.kha.internal.recipe.base.HostFiles;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.host.Firewall;
import io.kha.internal.recipe.host.KernelSettings;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Matches;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Opens the definition's ports in a firewall that runs. Closes those that it has dropped, unless they were open before kha came. */
public final class SystemPorts extends NamedStep {
    private static final Read.File OPENED = Read.text(Notes.PORTS_OPENED);
    private static final Read.Unit FIREWALLD = new Read.Unit(Firewall.FIREWALLD);
    static final List<Read<?>> UNDO_READS = List.of(OPENED, FIREWALLD, HostFiles.READ);

    private static final Read.File FIREWALLD_SETTINGS = Read.text("/etc/firewalld/firewalld.conf");
    private static final Read.Command ZONES =
            Read.command("grep", "-rs", "--include=*.xml", "<", "/etc/firewalld/zones");
    private static final Read.File UFW_RULES = Read.text("/etc/ufw/user.rules");
    private static final Pattern DEFAULT_ZONE = Pattern.compile("(?m)^DefaultZone=(\\S+)");
    private static final Pattern PORT =
            Pattern.compile("(?m)^.*/(.+)\\.xml:\\s*<port (?=.*\\bport=\"([^\"]+))(?=.*\\bprotocol=\"(\\w+))");

    private static final Pattern CLOSING = Pattern.compile("(?:ufw delete allow |firewall-cmd .*--remove-port=)(\\S+)");

    /** The port that a command of this step closes. */
    public static Optional<String> closedBy(Op.Exec exec) {
        return Optional.of(CLOSING.matcher(String.join(" ", exec.argv())))
                .filter(Matcher::matches)
                .map(found -> found.group(1));
    }

    /** A port in one of the two firewalls. */
    private record Rule(boolean ufw, PortRange port) {
        String line() {
            return (ufw ? "ufw " : "firewalld ") + port;
        }

        boolean isInForce(Seen seen, Cluster cluster) {
            return !cluster.system().isFirewallOff()
                    && (ufw
                            ? KernelSettings.isUfwOn(HostFiles.of(seen))
                            : seen.get(FIREWALLD).isActive());
        }

        boolean exists(Seen seen) {
            if (ufw) {
                var numbers = forUfw().replaceFirst("/.*", "");
                return seen.text(UFW_RULES.path())
                        .contains("### tuple ### allow " + port.protocol() + " " + numbers
                                + " 0.0.0.0/0 any 0.0.0.0/0 in");
            }
            return inFirewalld(seen).anyMatch(open -> open.covers(port));
        }

        private String forUfw() {
            return port.first() + (port.first() == port.last() ? "" : ":" + port.last()) + "/" + port.protocol();
        }

        /** firewalld's permanent configuration comes last, because it tells whether both are done. */
        List<Op> ops(boolean open) {
            var option = (open ? "--add-port=" : "--remove-port=") + port;
            var commands = ufw
                    ? List.of(open ? List.of("ufw", "allow", forUfw()) : List.of("ufw", "delete", "allow", forUfw()))
                    : List.of(
                            List.of("firewall-cmd", "-q", option),
                            List.of("firewall-cmd", "-q", "--permanent", option));
            return commands.stream()
                    .<Op>map(argv -> NeededOps.command(
                            argv, Duration.ofMinutes(1), Map.of(ufw ? UFW_RULES : ZONES, Op.Unsettled.UNSETTLED)))
                    .toList();
        }
    }

    public SystemPorts() {
        super(StepId.SYSTEM_PORTS, "the definition's ports are open");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return scope.cluster().node(scope.host()).system().ports().isEmpty()
                ? UNDO_READS
                : Lists.with(UNDO_READS, FIREWALLD_SETTINGS, ZONES, UFW_RULES);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var ofApi = Firewall.ports(seen.host(), cluster).stream()
                .map(port -> new Rule(false, new PortRange(port, port, "tcp")))
                .toList();
        var noted = opened(seen);
        var own = Lists.concat(ofApi, noted);
        var wanted = cluster.node(seen.host()).system().ports().stream()
                .flatMap(port -> PortRange.of(port).stream())
                .flatMap(port -> Stream.of(new Rule(false, port), new Rule(true, port)))
                .filter(rule -> !ofApi.contains(rule) && rule.isInForce(seen, cluster))
                .flatMap(rule -> rule.ufw() ? Stream.of(rule) : aroundOthers(rule.port(), own, seen))
                .distinct()
                .toList();
        var closing = noted.stream()
                .filter(rule -> !wanted.contains(rule) && rule.isInForce(seen, cluster))
                .toList();
        // firewalld joins ranges, and closes all that is in a removed one.
        Predicate<Rule> cut = rule -> !rule.ufw()
                && closing.stream().anyMatch(gone -> !gone.ufw() && gone.port().overlaps(rule.port()));
        var opening = wanted.stream()
                .filter(rule -> cut.test(rule) || !rule.exists(seen))
                .toList();

        var ops = new ArrayList<Op>();
        if (noted.addAll(opening)) {
            ops.add(note(noted));
        }
        closing.forEach(rule -> ops.addAll(rule.ops(false)));
        Stream.concat(ofApi.stream().filter(cut), opening.stream()).forEach(rule -> ops.addAll(rule.ops(true)));
        if (noted.removeAll(closing)) {
            ops.add(note(noted));
        }
        return Decision.of(
                opening.isEmpty()
                        ? "the definition has dropped " + names(closing)
                        : "the firewall does not let in " + names(opening),
                ops);
    }

    /** Leaves out what others have opened in firewalld, so that it stays open when the range is dropped. */
    private static Stream<Rule> aroundOthers(PortRange range, List<Rule> own, Seen seen) {
        var ours = own.stream().filter(rule -> !rule.ufw()).map(Rule::port).toList();
        return range.without(
                        inFirewalld(seen).flatMap(open -> open.without(ours)).toList())
                .map(part -> new Rule(false, part));
    }

    /** The ports that the default zone opens to all, so not those of rich rules. Where the settings are a link, as on Fedora, any zone counts. */
    private static Stream<PortRange> inFirewalld(Seen seen) {
        var zone =
                Matches.of(DEFAULT_ZONE, seen.text(FIREWALLD_SETTINGS.path())).findFirst();
        return PORT.matcher(seen.get(ZONES).out().replaceAll("(?s)<rule\\b.*?</rule>", ""))
                .results()
                .filter(found -> zone.stream().allMatch(found.group(1)::equals))
                .flatMap(found -> PortRange.of(found.group(2) + "/" + found.group(3)).stream());
    }

    /** Closes all that kha has opened. */
    static List<Op> undone(Seen seen, Cluster cluster) {
        return opened(seen).stream()
                .filter(rule -> rule.isInForce(seen, cluster))
                .flatMap(rule -> rule.ops(false).stream())
                .toList();
    }

    private static Set<Rule> opened(Seen seen) {
        return seen.text(OPENED.path())
                .lines()
                .flatMap(line -> PortRange.of(line.substring(line.indexOf(' ') + 1))
                        .map(port -> new Rule(line.startsWith("ufw "), port))
                        .stream())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static Op note(Set<Rule> rules) {
        var text = rules.stream().map(rule -> rule.line() + "\n").sorted().collect(Collectors.joining());
        return rules.isEmpty()
                ? new Op.Remove(OPENED.path())
                : NeededOps.written(OPENED.path(), "0600", Content.of(text));
    }

    private static String names(List<Rule> rules) {
        return rules.stream().map(rule -> rule.port().toString()).distinct().collect(Collectors.joining(", "));
    }
}

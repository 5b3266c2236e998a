package io.kha.internal.model;

import io.kha.Diagnostic.Severity;
import io.kha.Host;
import io.kha.internal.step.Brief;
import io.kha.internal.step.Brief.Rank;
import io.kha.internal.step.Symptom;
import io.kha.internal.step.Symptom.Sign;
import io.kha.internal.util.Lists;
import io.kha.step.Fleet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The findings of a report as people read them: root causes first, consequences counted, and equal ones once. Immutable. */
public final class RootCauses {
    /** The place of a plan's warning that names a root cause. It has a space, so it is no host's name. */
    public static final String IN_PLAN = "root cause";

    private static final int SHORT = 150;
    private static final int LOGGED = 95;
    private static final int LONG = 240;

    private final Map<String, String> addresses = new HashMap<>();
    private final List<Symptom> symptoms;
    private final List<String> central;
    private final Map<String, Boolean> dependent;

    /**
     * @param central the masters and etcd's members
     * @param dependent the ids of the checks that look at what runs, and so find consequences; true for those that ask the API
     */
    public RootCauses(List<Symptom> symptoms, List<Host> hosts, List<Host> central, Map<String, Boolean> dependent) {
        hosts.forEach(host -> addresses.put(host.name(), host.address()));
        this.central = Lists.with(central, Fleet.API).stream().map(Host::name).toList();
        this.dependent = Map.copyOf(dependent);
        this.symptoms = withLostFilesOnce(symptoms);
    }

    /** The findings that no other explains, the most urgent first. Those that differ only in their host form a group. */
    public List<List<Symptom>> groups() {
        return List.copyOf(Lists.grouped(folded(causesFirst()), this::onAnyHost).values());
    }

    /** Makes what follows from a lost file a detail of that finding, because no other remedy would help. */
    private List<Symptom> withLostFilesOnce(List<Symptom> symptoms) {
        var rest = new ArrayList<>(symptoms);
        for (var lost : symptoms.stream().filter(it -> it.is(Sign.LOST_FILE)).toList()) {
            var following = rest.stream().filter(it -> explains(lost, it)).toList();
            rest.removeAll(following);
            rest.set(rest.indexOf(lost), lost.explaining(following));
        }
        return List.copyOf(rest);
    }

    /** The findings in their order, except that the root cause is first, and every cause is ahead of the findings that it explains. */
    public List<Symptom> causesFirst() {
        var ordered = new ArrayList<>(symptoms);
        var roots = folded(symptoms);
        roots.stream()
                .limit(1)
                .filter(root -> isError(root) && root.brief().rank() != Rank.NONE)
                .filter(root -> root.brief().rank() != Rank.QUORUM) // the findings ahead of it are its causes
                .forEach(root -> ordered.addFirst(ordered.remove(indexOf(root, ordered))));
        for (var root : roots) {
            int at = indexOf(root, ordered);
            IntStream.range(0, at)
                    .filter(earlier -> explains(root, ordered.get(earlier)))
                    .findFirst()
                    .ifPresent(earlier -> ordered.add(earlier, ordered.remove(at)));
        }
        return ordered;
    }

    /** A root differs from the listed symptom by its count of consequences. */
    private static int indexOf(Symptom root, List<Symptom> all) {
        return all.stream().map(Symptom::finding).toList().indexOf(root.finding());
    }

    /** The root cause and the first thing to do. */
    public record Summary(String cause, String next) {}

    /** Empty without an error. */
    public Optional<Summary> summary() {
        var shown = folded(causesFirst());
        if (!addresses.isEmpty() && !shown.isEmpty() && isError(shown.getFirst())) {
            var first = shown.getFirst().brief();
            var hosts = shown.stream()
                    .map(Symptom::brief)
                    .filter(other -> other.cause().equals(first.cause()))
                    .flatMap(other -> other.hosts().stream())
                    .distinct()
                    .toList();
            var cause = (hosts.isEmpty() ? "" : Lists.few(hosts) + ": ") + oneLine(first);
            var next = first.next().length() > LONG ? "follow the remedy of the first error below" : first.next();
            var unnamed = hosts.stream()
                    .filter(host -> general(next, host, addresses).equals(next))
                    .toList();
            boolean forOne = first.hosts().size() == 1 && hosts.size() > 1 && unnamed.size() == hosts.size() - 1;
            return Optional.of(new Summary(cause, next + (forOne ? " (likewise " + Lists.few(unnamed) + ")" : "")));
        }
        return Optional.empty();
    }

    private List<Symptom> folded(List<Symptom> findings) {
        var ordered = findings.stream()
                .sorted(Comparator.comparingInt(this::urgency)
                        .thenComparing(it -> it.brief().rank()))
                .toList();
        var shown = new ArrayList<Symptom>();
        for (var symptom : ordered) {
            IntStream.range(0, shown.size())
                    .filter(at -> explains(shown.get(at), symptom))
                    .findFirst()
                    .ifPresentOrElse(
                            at -> shown.set(at, shown.get(at).explaining(symptom.weight())), () -> shown.add(symptom));
        }
        return shown;
    }

    /** What is wrong with the control plane comes before what is wrong with a worker. */
    private int urgency(Symptom symptom) {
        if (!isError(symptom)) {
            return symptom.is(Sign.DIFFERS) ? 5 : 4;
        }
        if (symptom.brief().rank() != Rank.NONE || symptom.is(Sign.NEEDS_QUORUM)) {
            var hosts = symptom.brief().hosts();
            return hosts.isEmpty() || !Collections.disjoint(hosts, central) ? 0 : 1;
        }
        return symptom.is(Sign.DIFFERS) ? 3 : 2;
    }

    private boolean explains(Symptom root, Symptom other) {
        var cause = root.brief();
        var rank = other.brief().rank();
        if (cause.rank() == Rank.NONE || cause.rank() == rank || !isError(root) || other.is(Sign.DIFFERS)) {
            return false;
        }
        boolean stopped = rank == Rank.RUNTIME || rank == Rank.KUBELET;
        boolean follows = stopped || dependent.containsKey(other.finding().check());
        var hosts = other.brief().hosts();
        boolean there = !hosts.isEmpty() && cause.hosts().containsAll(hosts);
        return switch (cause.rank()) {
            case OPERATION -> follows && rank != Rank.RUNTIME;
            case QUORUM -> false; // it has taken in its consequences, and what is left may be its cause
            case COMPONENT -> there && other.is(Sign.NEEDS_QUORUM);
            // Units such as keepalived or an external etcd need no kubelet, so they fail for reasons of their own.
            case SETTING, RUNTIME, KUBELET ->
                there
                        && (stopped
                                || dependent.getOrDefault(other.finding().check(), false)
                                || cause.cause().equals(other.brief().cause()));
            default -> there && follows;
        };
    }

    /** What equal findings of several hosts have in common. */
    private List<Object> onAnyHost(Symptom symptom) {
        var finding = symptom.finding();
        var host = finding.host();
        return List.of(
                finding.severity(),
                finding.check(),
                host.isEmpty() ? "" : "HOST",
                general(symptom.brief().detail(), host, addresses),
                general(finding.remedy(), host, addresses));
    }

    /** A text with placeholders for its host, so that equal texts of several hosts are shown once. */
    public static String general(String text, String host, Map<String, String> addresses) {
        var address = addresses.get(host);
        return address == null ? text : replaced(replaced(text, host, "HOST"), address, "ADDRESS");
    }

    private static String replaced(String text, String word, String by) {
        return text.replaceAll("(?<!\\w)" + Pattern.quote(word) + "(?![\\w-])", by);
    }

    /** A long cause goes without its details, or with only the end of the program's error, which says why. */
    private static String oneLine(Brief brief) {
        var cause = brief.cause();
        if (cause.text().length() <= SHORT) {
            return cause.text();
        }
        int excess = cause.logged().length() - LOGGED;
        if (excess > 0) {
            return cause.words() + ": ... " + cause.logged().substring(excess).replaceFirst("^\\S* ", "");
        }
        return brief.hasOwnCause() ? cause.text() : brief.found().headline();
    }

    private static boolean isError(Symptom symptom) {
        return symptom.finding().severity() == Severity.ERROR;
    }
}

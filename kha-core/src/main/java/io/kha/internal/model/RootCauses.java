package io.kha.internal.model;

import io.kha.Finding;
import io.kha.Finding.Severity;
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
    /** For a report that knows nothing about causes. */
    public static final RootCauses UNKNOWN = new RootCauses(List.of(), List.of(), List.of(), Map.of());

    /** The place of a plan's warning that names a root cause. */
    public static final String IN_PLAN = "cause";

    private static final int SHORT = 150;
    private static final int LOGGED = 95;
    private static final int LONG = 240;
    private static final int NAMED = 10;

    // Report lists only Finding records, so their symptoms are looked up by value.
    private final Map<Finding, Symptom> known = new HashMap<>();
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
        this.symptoms.forEach(symptom -> known.put(symptom.finding(), symptom));
    }

    /** The symptoms that a report lists. */
    public List<Symptom> symptoms() {
        return symptoms;
    }

    /** The lines below a report's first. */
    public List<String> lines(List<Finding> findings) {
        var lines = groups(findings).stream().map(equal -> line(onAnyHost(equal.getFirst()), equal));
        return Lists.concat(summary(findings).map(Summary::lines).orElse(List.of()), lines.toList());
    }

    /** The findings that no other explains, the most urgent first. Those that differ only in their host form a group. */
    public List<List<Symptom>> groups(List<Finding> findings) {
        return List.copyOf(Lists.grouped(folded(findings), this::onAnyHost).values());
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
    public List<Finding> causesFirst() {
        var ordered = new ArrayList<>(symptoms);
        var roots = folded(symptoms.stream().map(Symptom::finding).toList());
        roots.stream()
                .limit(1)
                .filter(root -> isError(root) && root.brief().rank() != Rank.NONE)
                .filter(root -> root.brief().rank() != Rank.QUORUM) // the findings ahead of it are its causes
                .forEach(root -> ordered.addFirst(ordered.remove(ordered.indexOf(known.get(root.finding())))));
        for (var root : roots) {
            int at = ordered.indexOf(known.get(root.finding()));
            IntStream.range(0, at)
                    .filter(earlier -> explains(root, ordered.get(earlier)))
                    .findFirst()
                    .ifPresent(earlier -> ordered.add(earlier, ordered.remove(at)));
        }
        return ordered.stream().map(Symptom::finding).toList();
    }

    /** The root cause and the first thing to do. */
    public record Summary(String cause, String next) {
        List<String> lines() {
            return List.of("cause: " + cause, "next: " + next);
        }
    }

    /** Empty without an error. */
    public Optional<Summary> summary(List<Finding> findings) {
        var shown = folded(findings);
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

    private List<Symptom> folded(List<Finding> findings) {
        var ordered = findings.stream()
                .map(finding -> known.getOrDefault(finding, new Symptom(finding)))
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
    private Finding onAnyHost(Symptom symptom) {
        var finding = symptom.finding();
        var host = finding.host();
        return new Finding(
                finding.severity(),
                finding.check(),
                host.isEmpty() ? "" : "HOST",
                general(symptom.brief().detail(), host, addresses),
                general(finding.remedy(), host, addresses));
    }

    /** A text with placeholders for its host. Finding and Decision.Refused show only by their text that two are alike. */
    public static String general(String text, String host, Map<String, String> addresses) {
        var address = addresses.get(host);
        return address == null ? text : replaced(replaced(text, host, "HOST"), address, "ADDRESS");
    }

    private static String replaced(String text, String word, String by) {
        return text.replaceAll("(?<!\\w)" + Pattern.quote(word) + "(?![\\w-])", by);
    }

    private static String line(Finding common, List<Symptom> equal) {
        var first = equal.getFirst();
        var hosts = equal.stream().map(it -> it.finding().host()).distinct().toList();
        var where = hosts.size() > NAMED ? Lists.few(hosts) : String.join(", ", hosts);
        int count = equal.stream().mapToInt(it -> it.brief().consequences()).sum();
        var what = first.brief().detail();
        var remedy = first.finding().remedy();
        if (hosts.size() > 1 && !(what.equals(common.what()) && remedy.equals(common.remedy()))) {
            what = "for example, " + what; // the words are those of the first host
        }
        // Nobody would find a remedy at the end of several lines of text.
        return common.severity() + " " + (common.check() + " " + where).strip() + ": " + what
                + (what.length() > LONG || remedy.length() > 2 * SHORT ? ":\n    " : ": ") + remedy
                + (count == 0 ? "" : " (and " + count + (count == 1 ? " consequence)" : " consequences)"));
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

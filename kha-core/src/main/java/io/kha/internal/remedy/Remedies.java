package io.kha.internal.remedy;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Fix;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.Wording;
import io.kha.internal.util.Lists;
import io.kha.step.Fleet;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What to do about a problem: alternatives, the least destructive first. Its text in either wording and its {@link Fix fixes} both follow
 * from its parts. Immutable.
 *
 * <p>A part is a {@link Remedy}, another help, a {@link Diagnostic} for its remedies, a {@link Fix.Action} that has no words of its own,
 * or anything else as text.
 */
public final class Remedies {
    public static final Remedies NONE = new Remedies(List.of());

    private final List<Object> parts;

    record Named(Remedy remedy, List<Object> arguments) {}

    record Words(String java, String command) {}

    private record Alternative(String separator) {}

    private record Break(String separator) {}

    /** Words that are shown as these lines if nothing follows in their sentence. The first continues the current line. */
    record Lines(String text, List<String> lines) {
        static Lines typed(String text, String snippet) {
            return new Lines(text, List.of("", "  " + snippet));
        }
    }

    private Remedies(List<Object> parts) {
        this.parts = parts;
    }

    public static Remedies of(Object... parts) {
        return NONE.and(parts);
    }

    /** Two alternatives in one sentence. */
    public static Remedies either(Object first, Object second) {
        return of(first).orAfter(", ", "or ", second);
    }

    /** An alternative to whatever this is appended to. */
    public static Remedies alternative(String separator, Object... parts) {
        return of(new Alternative(separator), of(parts));
    }

    /** A shell command for a host, shown in backticks. */
    public static Remedies command(Object hosts, String command) {
        return of(Lines.typed("`" + command + "`", command), Actions.command(command))
                .on(hosts);
    }

    /** A command that only shows the cause, which a person then has to fix. */
    public static Remedies inspect(Object hosts, String command) {
        return command(hosts, command).and(manual("")).on(hosts);
    }

    /** The usual way to bring a host back. The Kubernetes API is no host that an action could name. */
    public static Remedies reach(Host host, Remedies usual) {
        return host.equals(Fleet.API)
                ? manual("make the apiserver of a master answer (its log says why it does not)")
                : usual.on(host);
    }

    /** For a setting that a node gets only when it joins. */
    public static Remedies rejoin(Cluster cluster, Host host) {
        var reset = cluster.masters().contains(host) || cluster.etcdMembers().contains(host)
                ? of(Remedy.LEAVING.on(host), Remedy.APPLY, manual(""))
                : Remedy.RESET_HOSTS.on(host);
        return of(
                reset.and(Remedy.APPLY).as("reset the host and let it join again (reset a worker with "),
                Remedy.RESET_HOSTS.mention(),
                ", and a master by applying with it in ",
                Remedy.LEAVING.mention(),
                ")");
    }

    /** Work for a person that has to be done before or after other actions. */
    public static Remedies manual(String words) {
        return of(words, Actions.manual("manual"));
    }

    /** An edit without words: gives the key at a dotted path a value that JSON can express. */
    public static Remedies set(String path, Object value) {
        return of(Actions.set(path, value));
    }

    /** An edit without words, whose value the user has to choose. */
    public static Remedies set(String path) {
        return of(Actions.edit("set", path));
    }

    /** An edit without words: removes the key at a dotted path. */
    public static Remedies remove(String path) {
        return of(Actions.edit("remove", path));
    }

    /** Continues the last alternative. */
    public Remedies and(Object... more) {
        var all = new ArrayList<>(parts);
        for (var part : more) {
            if (part instanceof Remedy remedy) {
                all.addAll(remedy.of().parts);
            } else if (part instanceof Remedies remedies) {
                all.addAll(remedies.parts);
            } else if (!part.equals("")) {
                all.add(part);
            }
        }
        return new Remedies(List.copyOf(all));
    }

    /** Continues the last alternative on a new line. Only its text has the separator. */
    public Remedies line(String separator, Object... more) {
        return and(new Break(separator), of(more));
    }

    /** Adds an alternative after a semicolon, unless it is empty. */
    public Remedies or(Object... more) {
        return orAfter("; ", more);
    }

    /** Adds an alternative after other punctuation, unless it is empty. */
    public Remedies orAfter(String separator, Object... more) {
        var next = of(more);
        return next.isEmpty() ? this : isEmpty() ? next : and(alternative(separator, next));
    }

    /** Also adds a master. That action comes first, as a definition with two external etcd members is invalid. */
    public Remedies withNewMaster(boolean needed) {
        return needed ? of(Remedy.ADD_MASTER.as(""), this, " and ", Remedy.ADD_MASTER.mention()) : this;
    }

    public Remedies when(boolean condition) {
        return condition ? this : NONE;
    }

    /** Keeps the words, but leaves the edits to a person if they would be a guess, or could drop hosts, data or a protection. */
    public Remedies byHandIf(boolean risky) {
        return mapped(it -> risky && it.kind().equals(Fix.Action.EDIT) ? Actions.manual("manual") : it);
    }

    /** Gives all actions so far these hosts: a host, a name, a collection of either, or names to addresses. */
    public Remedies on(Object hosts) {
        return mapped(it -> Actions.on(it, hosts));
    }

    private Remedies mapped(UnaryOperator<Fix.Action> change) {
        return new Remedies(parts.stream()
                .map(part -> part instanceof Fix.Action it ? change.apply(it) : part)
                .toList());
    }

    /** The same actions in other words, which may be empty. */
    public Remedies as(String words) {
        return of(words).and(parts.stream().filter(Fix.Action.class::isInstance).toArray());
    }

    public boolean isEmpty() {
        return parts.isEmpty();
    }

    /** Only the words, for a place that has no room for data. */
    public String text(Wording wording) {
        return parts.stream().map(it -> words(it, wording)).collect(Collectors.joining());
    }

    public List<Fix> fixes(Wording wording) {
        var fixes = new ArrayList<Fix>();
        var text = new ArrayList<Object>();
        var actions = new ArrayList<Fix.Action>();
        for (var part : Lists.with(parts.stream().flatMap(Remedies::opened).toList(), new Alternative(""))) {
            if (part instanceof Fix.Action action) {
                actions.add(action);
            } else if (!(part instanceof Alternative)) {
                text.add(
                        part instanceof Named it && wording == Wording.COMMAND
                                ? it.remedy.typed(words(it, wording), it.arguments.toArray())
                                : part);
            } else if (!new Remedies(text).text(wording).isEmpty()) {
                fixes.add(Fix.of(new Remedies(text).text(wording), actions).withLines(lines(text, wording)));
                text.clear();
                actions.clear();
            }
        }
        return fixes;
    }

    private static List<String> lines(List<Object> parts, Wording wording) {
        var lines = new ArrayList<>(List.of(""));
        for (int i = 0; i < parts.size(); i++) {
            var part = parts.get(i);
            var line = lines.removeLast();
            boolean last = i + 1 == parts.size() || parts.get(i + 1) instanceof Break;
            var shown = part instanceof Break ? List.of("", "") : List.of(words(part, wording));
            if (last && part instanceof Lines it && !(line + it.lines.getFirst()).isEmpty()) {
                shown = it.lines;
            }
            lines.add(line + shown.getFirst());
            lines.addAll(shown.subList(1, shown.size()));
        }
        return lines.stream().map(String::stripTrailing).toList();
    }

    /** The problem with this help in place of its own. */
    public Diagnostic to(Diagnostic problem, Wording wording) {
        var placed = mapped(it -> KeyEdits.at(problem.where(), it));
        return problem.withRemedies(text(wording), placed.fixes(wording));
    }

    public Diagnostic error(ErrorCode code, Wording wording, String where, String headline, String... details) {
        return to(code.error(where, "", "").withText(headline, List.of(details)), wording);
    }

    public KhaException exception(ErrorCode code, Wording wording, String headline, String... details) {
        return KhaException.about(error(code, wording, "", headline, details));
    }

    private static Stream<Object> opened(Object part) {
        return part instanceof Diagnostic it
                ? it.remedies().stream()
                        .map(fix -> of(new Lines(fix.text(), fix.lines()))
                                .and(fix.actions().toArray()))
                        .reduce(NONE, Remedies::or)
                        .parts
                        .stream()
                : Stream.of(part);
    }

    private static String words(Object part, Wording wording) {
        return switch (part) {
            case Named it -> it.remedy.in(wording, it.arguments.toArray());
            case Words it -> wording == Wording.JAVA ? it.java : it.command;
            case Lines it -> it.text;
            case Break it -> it.separator;
            case Alternative it -> it.separator;
            case Diagnostic it -> it.remedy();
            case Fix.Action _ -> "";
            default -> part.toString();
        };
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Remedies it && parts.equals(it.parts);
    }

    @Override
    public int hashCode() {
        return parts.hashCode();
    }
}

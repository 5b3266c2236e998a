package io.kha.internal.document;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Fix;
import io.kha.Host;
import io.kha.Wording;
import io.kha.internal.model.HostPlaceholders;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lays out problems for people. Lines stay whole until {@link #wrapped} is called, so that logs can be searched.
 *
 * <pre>
 * error[invalid-definition]: no pod network is set
 *   --> cluster.yaml:1:1: network
 *   help: set a network, for example
 *           network: {flannel: 10.244.0.0/16}
 * </pre>
 */
public final class ProblemLayout {

    /** Begins a line of a program's output. */
    public static final String OUTPUT = "  | ";

    private static final String SNIPPET = " ".repeat(10);
    private static final String CONTINUED = " ".repeat(8);
    private static final int SHORT = 60;

    /** A longer line stays whole, because unbalanced quotes and braces take quadratic time. */
    private static final int LONGEST = 10_000;

    /** Text in quotes of any kind, or a YAML key with a map. An apostrophe opens no quote. */
    private static final String UNBROKEN = "`[^`]*+`|\"(?:[^\"\\\\]++|\\\\.)*+\"|(?<![^ =(])'[^']*+'(?!\\w)"
            + "|(?<![^ ])\\w++: \\{(?:[^{}]++|\\{[^{}]*+\\})*+\\}";

    private static final Pattern WORD = Pattern.compile("( *)((?:" + UNBROKEN + "|--pin |[^ ])++)");

    /** A heading of a plan, such as "Effects:". The prose below it is indented as far as snippets are. */
    private static final Pattern SECTION = Pattern.compile("(?=.{9} \\S)[A-Z][a-z ]{1,7}: ");

    private ProblemLayout() {}

    /**
     * The problems in the given order. Those that differ only in their host are shown once. Each line ends with a line feed.
     *
     * @param hosts the hosts that the texts may name; may be empty
     */
    public static String all(List<Diagnostic> problems, List<Host> hosts) {
        return all(problems, hosts, Optional.empty());
    }

    /** The same; with a wording, a merged remedy names one call for all its hosts. */
    public static String all(List<Diagnostic> problems, List<Host> hosts, Optional<Wording> wording) {
        return groups(problems, hosts).stream()
                .map(alike -> alike(alike, Integer.MAX_VALUE, wording))
                .collect(Collectors.joining());
    }

    /** The problems of each block that {@link #all} shows. */
    public static Collection<List<Diagnostic>> groups(List<Diagnostic> problems, List<Host> hosts) {
        var placeholders = HostPlaceholders.of(hosts);
        return Lists.grouped(problems, it -> label(it) + placeholders.in(it.what() + "\n" + it.remedy(), it.where()))
                .values();
    }

    /** One block for problems that differ only in their host. If their texts are too many to show, the first is the example. A list of more than {@code most} places is shortened. */
    public static String alike(List<Diagnostic> alike, int most, Optional<Wording> wording) {
        var first = alike.getFirst();
        var places = alike.stream().map(ProblemLayout::place).distinct().toList();
        var facts = alike.stream().map(Diagnostic::what).distinct().toList();
        var remedies = new ArrayList<Fix>();
        boolean forAll = true;
        for (var fix : first.remedies()) {
            var merged = merged(alike, remedies.size(), wording);
            remedies.add(merged.orElse(fix));
            forAll &= merged.isPresent();
        }
        boolean few = facts.size() == 1 || (facts.size() <= 3 && first.what().length() <= SHORT);
        var what = what(few ? alike : List.of(first));
        var example = "  note: this text is for " + places.getFirst() + ", and applies to each host listed\n";
        return block(label(first), named(places, most), what, remedies) + (few && forAll ? "" : example);
    }

    /** The first problem's headline, then the indented lines of its details and of the other problems. */
    public static List<String> what(List<Diagnostic> alike) {
        var lines = new ArrayList<String>();
        for (var it : Lists.grouped(alike, Diagnostic::what).values().stream()
                .map(List::getFirst)
                .toList()) {
            lines.add((lines.isEmpty() ? "" : "  also: ") + it.headline());
            it.details().forEach(detail -> lines.add("  " + detail));
        }
        return lines;
    }

    /** One alternative in words that hold for all these problems; empty if its actions have no such words. */
    public static Optional<Fix> merged(List<Diagnostic> alike, int index, Optional<Wording> wording) {
        var fixes = alike.stream()
                .flatMap(it -> it.remedies().stream().skip(index).limit(1))
                .toList();
        if (fixes.stream().map(Fix::text).distinct().count() <= 1) {
            return fixes.stream().findFirst();
        }
        var actions = fixes.getFirst().actions();
        var hosts = fixes.stream()
                .flatMap(it -> it.actions().getFirst().hosts().stream())
                .distinct()
                .toList();
        if (Remedy.REACH.is(actions.getFirst()) && actions.stream().skip(1).allMatch(Remedy.RETRY::is)) {
            var then = actions.size() > 1 ? ", then plan again" : "";
            var forAll = actions.stream()
                    .map(it -> Fix.Action.of(it.kind(), it.id(), hosts, it.arguments()))
                    .toList();
            return Optional.of(Fix.of(Remedy.REACH.in(Wording.COMMAND, Lists.few(hosts)) + then, forAll));
        }
        return wording.filter(_ -> actions.stream().allMatch(Remedy.RETRY::is) && hosts.size() > 1)
                .map(it -> Remedy.PLAN_WITHOUT.mention(hosts).text(it))
                .map(option -> Fix.of("or plan without them: " + option, List.of()));
    }

    private static String named(List<String> places, int most) {
        return places.size() > most ? Lists.few(places) : String.join(", ", places);
    }

    /** The position in a text, and the host or setting. */
    public static String place(Diagnostic it) {
        var position = it.line().isEmpty()
                ? it.source().orElse("")
                : it.source().map(file -> file + ":").orElse("line ")
                        + it.line().getAsInt()
                        + (it.column().isEmpty() ? "" : ":" + it.column().getAsInt());
        return Stream.of(Shown.visible(position), it.where())
                .filter(part -> !part.isEmpty())
                .distinct()
                .collect(Collectors.joining(": "));
    }

    /** The severity with the code, such as {@code error[etcd-quorum]}. */
    public static String label(Diagnostic it) {
        return label(it.severity(), it.code());
    }

    public static String label(Diagnostic.Severity severity, ErrorCode code) {
        return severity.name().toLowerCase(Locale.ROOT) + (code.equals(ErrorCode.UNKNOWN) ? "" : "[" + code + "]");
    }

    /** One problem: its headline, its place unless that is empty, the other lines of {@code what}, and its remedies. */
    public static String block(String label, String where, List<String> what, List<Fix> remedies) {
        return label + ": " + what.getFirst() + "\n" + (where.isEmpty() ? "" : "  --> " + where + "\n")
                + what.stream().skip(1).map(line -> line + "\n").collect(Collectors.joining())
                + items("  help: ", remedies);
    }

    /** Alternatives, one below the other. */
    public static String items(String prefix, List<Fix> remedies) {
        return remedies.stream()
                .filter(fix -> !fix.text().isEmpty())
                .map(fix -> prefix + String.join("\n" + CONTINUED, fix.lines()) + "\n")
                .collect(Collectors.joining());
    }

    /** Breaks long lines between words, for a terminal. Commands, YAML, quoted text and the output of commands stay whole. */
    public static String wrapped(String text, int columns) {
        var lines = new ArrayList<String>();
        boolean section = false;
        for (var line : text.split("\n", -1)) {
            section = line.startsWith(SNIPPET) ? section : SECTION.matcher(line).lookingAt();
            boolean whole =
                    line.length() > LONGEST || line.startsWith(OUTPUT) || (line.startsWith(SNIPPET) && !section);
            int depth = Math.max(
                    section ? SNIPPET.length() : 0,
                    line.length() - line.stripLeading().length());
            boolean advice = line.startsWith("help: ", depth) || line.startsWith("next: ", depth);
            var indent = depth == CONTINUED.length() ? CONTINUED : " ".repeat(depth + (advice ? 6 : 2));
            lines.add(whole || line.length() <= columns ? line : broken(line, indent, columns));
        }
        return String.join("\n", lines);
    }

    private static String broken(String line, String indent, int columns) {
        var all = new StringBuilder();
        int start = 0;
        for (var word = WORD.matcher(line); word.find(); ) {
            if (!all.isEmpty() && all.length() - start + word.group().length() > columns) {
                start = all.append('\n').length();
                all.append(indent).append(word.group(2));
            } else {
                all.append(word.group());
            }
        }
        return all.toString();
    }
}

package io.kha.internal.document;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.Problem;
import io.kha.internal.model.RootCauses;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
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
    static final String OUTPUT = "  | ";

    private static final String SNIPPET = " ".repeat(10);
    private static final int SHORT = 60;
    private static final Pattern WORD = Pattern.compile("( *)((?:" + Clauses.QUOTED + "|--pin |[^ ])++)");

    /** A heading of a plan, such as "Effects:". The prose below it is indented as far as snippets are. */
    private static final Pattern SECTION = Pattern.compile("(?=.{9} \\S)[A-Z][a-z ]{1,7}: ");

    private ProblemLayout() {}

    /**
     * The problems in the given order. Those that differ only in their host are shown once. Each line ends with a line feed.
     *
     * @param hosts the hosts that the texts may name; may be empty
     */
    public static String all(List<Diagnostic> problems, List<Host> hosts) {
        var addresses = hosts.stream().collect(Collectors.toMap(Host::name, Host::address, (a, b) -> a));
        return Lists.grouped(problems, it -> label(it) + RootCauses.general(words(it), it.where(), addresses))
                .values()
                .stream()
                .map(alike -> alike(alike, Integer.MAX_VALUE))
                .collect(Collectors.joining());
    }

    /** One block for problems that differ only in their host. It has the first problem's texts, and shortens a list of more than {@code most} places. */
    static String alike(List<Diagnostic> alike, int most) {
        var first = alike.get(0);
        var places = alike.stream().map(ProblemLayout::place).distinct().toList();
        var where = places.size() == 1 || alike.stream().allMatch(it -> words(it).equals(words(first)))
                ? named(places, most)
                : places.get(0) + " (likewise " + named(places.subList(1, places.size()), most) + ")";
        return block(label(first), where, first.what(), first.remedy());
    }

    private static String named(List<String> places, int most) {
        return places.size() > most ? Lists.few(places) : String.join(", ", places);
    }

    private static String words(Diagnostic it) {
        return it.what() + "\n" + it.remedy();
    }

    private static String place(Diagnostic it) {
        if (it.where().contains("line " + it.line().orElse(0) + ",")) {
            return it.where(); // a plan's problems have their positions in words too
        }
        var position = it.line().isEmpty()
                ? it.source().orElse("")
                : it.source().map(file -> file + ":").orElse("line ") + it.line().getAsInt()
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

    static String label(Problem.Severity severity, ErrorCode code) {
        return severity.name().toLowerCase(Locale.ROOT) + (code.equals(ErrorCode.UNKNOWN) ? "" : "[" + code + "]");
    }

    /** One problem. An empty place or remedy is left out, and further lines of {@code what} stay as they are. */
    public static String block(String label, String where, String what, String remedy) {
        var lines = what.strip().split("\n", 2);
        var facts = facts(lines[0]);
        var text = new StringBuilder(label + ": " + facts.get(0) + "\n");
        if (!where.isEmpty()) {
            text.append("  --> ").append(where).append('\n');
        }
        for (var fact : facts.subList(1, facts.size())) { // an exception has its advice among its facts
            text.append(remedy.isEmpty() && fact.contains("`kha ") ? items("  help: ", fact) : "  " + fact + "\n");
        }
        if (lines.length > 1) {
            text.append(lines[1]).append('\n');
        }
        return text.append(items("  help: ", remedy)).toString();
    }

    /** The headline, then the details. What follows a colon may be a program's output, and stays whole. */
    private static List<String> facts(String what) {
        var facts = new ArrayList<String>();
        var fact = new StringBuilder();
        boolean whole = what.length() <= SHORT;
        var clauses = Clauses.of(what);
        for (int i = 0; i < clauses.size(); i++) {
            var clause = clauses.get(i);
            fact.append(clause);
            boolean colon = clause.endsWith(": ");
            boolean sentence = fact.chars().filter(c -> c == ' ').count() > 2;
            boolean nameFollows = i + 1 < clauses.size() && clauses.get(i + 1).matches("\\S+(\\. )?");
            if (!whole && sentence && (!colon || (facts.isEmpty() && !nameFollows))) {
                facts.add(fact.toString().replaceFirst("[:;.] $", "").strip());
                fact.setLength(0);
            }
            whole |= colon && !facts.isEmpty();
        }
        return fact.isEmpty() && !facts.isEmpty()
                ? facts
                : Lists.with(facts, fact.toString().strip());
    }

    /** The alternatives and sentences of a remedy, one below the other. */
    public static String items(String prefix, String remedy) {
        return Clauses.of(remedy).stream()
                .map(clause -> clause.replaceFirst("[;.] $", "\n"))
                .collect(Collectors.joining())
                .lines()
                .map(alternative -> item(prefix, alternative.strip()))
                .collect(Collectors.joining());
    }

    /** A snippet that ends its sentence moves below it. Others are repeated there, so that the sentence stays readable. */
    private static String item(String prefix, String sentence) {
        var snippets = Clauses.snippets(sentence);
        boolean moves = snippets.size() == 1 && sentence.endsWith(" " + snippets.get(0));
        var lead = moves ? sentence.substring(0, sentence.lastIndexOf(" " + snippets.get(0))) : sentence;
        return snippets.stream()
                .map(snippet -> SNIPPET + snippet.replaceAll("^`|`$", "") + "\n")
                .collect(Collectors.joining("", prefix + lead + "\n", ""));
    }

    /** Breaks long lines between words. Commands, YAML, quotations and the output of programs stay whole. */
    public static String wrapped(String text, int columns) {
        var lines = new ArrayList<String>();
        boolean section = false;
        for (var line : text.split("\n", -1)) {
            section = line.startsWith(SNIPPET) ? section : SECTION.matcher(line).lookingAt();
            boolean whole = line.length() > Clauses.LONGEST || line.startsWith(OUTPUT) || (line.startsWith(SNIPPET) && !section);
            int depth = Math.max(section ? SNIPPET.length() : 0, line.length() - line.stripLeading().length());
            var indent = " ".repeat(depth + (line.startsWith("help: ", depth) ? 6 : 2));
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

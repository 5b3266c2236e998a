package io.kha.internal.logs;

import io.kha.internal.render.Templates;
import io.kha.internal.util.Lists;
import io.kha.internal.util.SecretRule;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The errors that some programs of a host have logged lately. */
public final class LastErrors {
    static final List<String> COMMAND = List.of("sh", "-c", Templates.text("last-errors"), "last-errors");

    /** The kubelet waits up to five minutes before it starts a container again. */
    public static final Duration LATELY = Duration.ofMinutes(6);

    private static final String UNIT = "unit";
    private static final String DOCKER = "docker";
    private static final int LINES = 3;

    private static final Pattern OF_SYSTEMD =
            Pattern.compile("(\\S+\\.service: |(Start|Stopp|Reload)(ed|ing) |Failed to start |Unit \\S+\\.service )");
    private static final Pattern UNIT_FAILED =
            Pattern.compile("\\S+\\.service: Failed with result|Unit \\S+ entered failed state");
    private static final Pattern UNIT_NOT_STARTED = Pattern.compile("Failed at step|Failed to load environment");
    private static final Pattern FATAL = Pattern.compile("^(F\\d{4} |Error: |flag provided but not defined)"
            + "|\"command failed\"|level\\W{1,6}(fatal|panic)|\\[(emerg|FATAL)]|^[\\d :.-]+ C \\| ");
    private static final Pattern PANIC = Pattern.compile("^panic: ");
    private static final Pattern POD_NOT_STARTED = Pattern.compile("Error syncing pod.*(CreatePodSandboxError|ErrImage"
            + "|ImagePullBackOff|InvalidImageName|CreateContainer(Config)?Error|RunContainerError)");

    /** A kubelet ends with this until kubeadm has written its files, which is no fault. */
    private static final Pattern UNCONFIGURED = Pattern.compile(
            "(/var/lib/kubelet/config\\.yaml|/etc/kubernetes/(pki/ca\\.crt|kubelet\\.conf)): no such file");

    /** Kubernetes 1.36 and 1.37 log this at every start. It is about a list of metrics' labels, not about a pod's manifest. */
    private static final String HARMLESS = "The manifest file is empty, ignoring.";

    private static final Pattern KLOG_HEAD = Pattern.compile("^[EF]\\d{4} [\\d:.]+ +\\d+ \\S+] ");

    private static final Pattern OF_ETCD =
            Pattern.compile("^\\{\"level\":.*?\"msg\":\"([^\"]*)\".*?\"error\":\"(.*?)\"(,\"|}$).*");

    private record Source(String program, String name) {}

    private final String host;
    private final List<String> programs;
    private final Map<Source, List<String>> logs = new LinkedHashMap<>();

    /** Takes the answer to {@link #read}. */
    public LastErrors(String host, List<String> programs, String answer) {
        this.host = host;
        this.programs = programs;
        answer.lines()
                .map(line -> line.split(" ", 3))
                .filter(words -> words.length == 3 && !words[2].endsWith(HARMLESS))
                .forEach(words -> logs.computeIfAbsent(new Source(words[0], words[1]), _ -> new ArrayList<>())
                        .add(words[2]));
    }

    /** The read for the errors of a time up to now. */
    public static Read.Command read(Duration time, List<String> programs) {
        var seconds = String.valueOf(Math.max(0, time.toSeconds()) + 1);
        return new Read.Command(Lists.concat(COMMAND, List.of(seconds), programs), Duration.ofSeconds(20), true);
    }

    /** Whether a read is one of these. */
    public static boolean is(Read<?> read) {
        return read instanceof Read.Command command && command.argv().contains(COMMAND.get(2));
    }

    /** The last failed attempt in each log. */
    List<Breakdown> breakdowns() {
        var all = new ArrayList<Breakdown>();
        logs.forEach((source, lines) -> {
            var container = !source.name().equals(UNIT) && !source.name().equals(DOCKER);
            var words = source.name().equals(UNIT)
                    ? lastWordsOfUnit(lines)
                    : fatal(lines).or(() -> container ? last(lines) : Optional.empty());
            words.filter(line -> !isExpected(source, line)).ifPresent(line -> {
                var sure = !container || fatal(List.of(line)).isPresent();
                all.add(new Breakdown(source.program(), true, container ? source.name() : "", sure, plain(line)));
            });
        });
        var refused = logs.getOrDefault(new Source("kubelet", UNIT), List.of()).stream()
                .filter(POD_NOT_STARTED.asPredicate())
                .toList();
        for (var program : programs) {
            var pod = Pattern.compile("[\"/]" + Pattern.quote(program) + "(-" + Pattern.quote(host)
                    + "|-ds-\\w+)?(_[\\w-]+\\(|\" pod|\"$)");
            var own = refused.stream().filter(pod.asPredicate()).toList();
            // The attempt to pull says why it failed, and the back-off after it may not.
            last(own, Pattern.compile("ErrImagePull"))
                    .or(() -> last(own))
                    .ifPresent(line -> all.add(new Breakdown(program, false, "", true, plain(line))));
        }
        return all;
    }

    private static boolean isExpected(Source source, String line) {
        return source.program().equals("kubelet") && UNCONFIGURED.matcher(line).find();
    }

    /** What a unit said before it failed the last time; empty if it has not failed. */
    private static Optional<String> lastWordsOfUnit(List<String> lines) {
        int end = lines.size();
        while (end > 0 && !UNIT_FAILED.matcher(lines.get(end - 1)).lookingAt()) {
            end--;
        }
        var before = lines.subList(0, end);
        return fatal(before)
                .or(() -> last(before, UNIT_NOT_STARTED))
                .or(() -> last(own(before)))
                .or(() -> last(before, Pattern.compile("process exited")));
    }

    /** Go's line for a panic comes last, and may lack the error that the program has logged just before. */
    private static Optional<String> fatal(List<String> lines) {
        return last(lines, FATAL).or(() -> last(lines, PANIC));
    }

    private static List<String> own(List<String> lines) {
        return lines.stream()
                .filter(line -> !OF_SYSTEMD.matcher(line).lookingAt())
                .toList();
    }

    private static Optional<String> last(List<String> lines, Pattern wanted) {
        return last(lines.stream().filter(wanted.asPredicate()).toList());
    }

    private static Optional<String> last(List<String> lines) {
        return lines.stream().reduce((_, later) -> later);
    }

    /** The line without its time, its wrapping, and passwords that the definition does not know. */
    private static String plain(String line) {
        var bare = OF_ETCD.matcher(KLOG_HEAD.matcher(line).replaceFirst("")).replaceFirst("$1: $2");
        var text = bare.replaceAll("\\\\+\"", "\"");
        return SecretRule.masked(
                POD_NOT_STARTED.matcher(text).find()
                        ? text.replaceFirst("^.*?rpc error: code = \\w+ desc = ", "")
                                .replaceFirst("\"* pod=\".*", "")
                        : text);
    }

    /** A line without the numbers and ids in which repetitions differ. */
    static String gist(String line) {
        return line.replaceAll("[0-9a-f]{8,}|\\d+", "");
    }

    /** Whether a program has failed, and not for want of another one. */
    public boolean hasCause() {
        return breakdowns().stream().anyMatch(Breakdown::isCause);
    }

    /** Why the kubelet cannot start a program's pod. */
    public Optional<String> whyNotStarted(String program) {
        return why(program, false);
    }

    /** The error of its own with which a program has ended. */
    public Optional<String> whyEnded(String program) {
        return why(program, true);
    }

    /** Without the ids of containers, so that it is the same on all hosts. */
    private Optional<String> why(String program, boolean started) {
        return breakdowns().stream()
                .filter(it -> it.isCause() && it.program().equals(program) && it.started() == started)
                .findFirst()
                .map(it -> it.words().replaceAll("(?<!:)\\b[0-9a-f]{64}\\b", "ID"));
    }

    /** The causes if there are some, else the last errors of each program; empty if nothing was logged. */
    public String text() {
        if (hasCause()) {
            return text(causes());
        }
        var text = new StringBuilder();
        for (var program : programs) {
            var errors = errors(program);
            if (!errors.isEmpty()) {
                text.append("the last errors of " + program + " on " + host + ":\n");
                errors.forEach(line -> text.append("  ").append(line).append('\n'));
            }
        }
        return text.toString();
    }

    /** The last different errors. Those of a program's own come before those that only say that others do not answer. */
    private List<String> errors(String program) {
        var byGist = new LinkedHashMap<String, String>();
        logs.forEach((source, lines) -> {
            if (source.program().equals(program)) {
                own(lines).stream().filter(line -> !isExpected(source, line)).forEach(line -> {
                    byGist.remove(gist(line));
                    byGist.put(gist(line), plain(line));
                });
            }
        });
        var others = byGist.values().stream().collect(Collectors.partitioningBy(Breakdown::isOfOthers));
        var own = tail(others.getOrDefault(false, List.of()), LINES);
        return Lists.concat(own, tail(others.getOrDefault(true, List.of()), 1));
    }

    private static List<String> tail(List<String> lines, int count) {
        return lines.subList(Math.max(0, lines.size() - count), lines.size());
    }

    /** Tells each error once, also where it stops several programs. */
    static String text(String host, Collection<Breakdown> breakdowns, String ended) {
        return text(causes(host, breakdowns, ended));
    }

    /** How a program has failed, and the line of its log that says why. */
    public record Cause(String words, String logged) {}

    public static String text(List<Cause> causes) {
        return causes.stream()
                .map(it -> it.words() + ":\n  " + it.logged() + "\n")
                .collect(Collectors.joining());
    }

    public List<Cause> causes() {
        return causes(host, breakdowns().stream().filter(Breakdown::isCause).toList(), "has exited with an error");
    }

    private static List<Cause> causes(String host, Collection<Breakdown> breakdowns, String ended) {
        var byGist = new LinkedHashMap<String, Breakdown>();
        breakdowns.forEach(breakdown -> byGist.putIfAbsent(gist(breakdown.words()), breakdown));
        return byGist.values().stream()
                .map(b -> new Cause(
                        b.program() + " on " + host + " " + (b.started() ? ended : "cannot be started"), b.words()))
                .toList();
    }
}

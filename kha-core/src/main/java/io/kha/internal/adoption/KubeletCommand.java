package io.kha.internal.adoption;

import io.kha.internal.render.KubeletUnit;
import io.kha.internal.render.UnitFiles;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Matches;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The command line that systemd makes of the kubelet's unit and its environment files.
 *
 * @param unit the text of the unit, followed by its drop-ins
 */
public record KubeletCommand(Seen seen, String unit) {
    public static final Read.Command UNIT = Read.command("systemctl", "cat", "kubelet.service");
    static final String KUBEADMS = "KUBELET_KUBEADM_ARGS";
    static final Read.File KUBESPRAYS_FILE = Read.text("/etc/kubernetes/kubelet.env");
    static final List<Read.File> WRITTEN = Stream.of(
                    ForeignKubelet.UNIT_PATH, UnitFiles.KUBEADM_DROP_IN, KubeletUnit.INSTALLERS_DROP_IN)
            .map(Read::text)
            .toList();

    private static final Pattern COMMAND = Pattern.compile("(?m)^[ \\t]*ExecStart=[-@+!]*(.*)");
    private static final Pattern FILE = Pattern.compile("(?m)^[ \\t]*EnvironmentFile=[ \\t]*-?(\\S*)");
    private static final Pattern ENVIRONMENT = Pattern.compile("(?m)^[ \\t]*Environment=(.*)");
    private static final Pattern WORD = Pattern.compile("((?:\"(?:\\\\.|[^\"])*+\"|'[^']*'|\\S)++)");
    private static final Pattern EMBEDDED = Pattern.compile("\\$\\{(\\w+)}");

    /** The line with which {@code systemctl cat} begins a drop-in. */
    private static final Pattern DROP_IN = Pattern.compile("(?m)^# /\\S+/(?:kubelet\\.)?service\\.d/(\\S+)$");

    public KubeletCommand {
        unit = joined(unit);
    }

    /** The command of the kubelet's next start. */
    public static KubeletCommand of(Seen seen) {
        return new KubeletCommand(seen, seen.get(UNIT).out());
    }

    /** A unit or a file of variables, without continuation lines. systemd skips comments among them. */
    public static String joined(String text) {
        return text.replaceAll("\\\\\\R(?:[ \\t]*[#;].*\\R)*+", " ");
    }

    /** The command once kha has replaced the unit and kubeadm's drop-in. It keeps that drop-in's variables. */
    KubeletCommand replaced() {
        var starts = DROP_IN.matcher(unit).results().toList();
        int first = starts.isEmpty() ? unit.length() : starts.getFirst().start();
        int later = starts.stream()
                .filter(start -> start.group(1).compareTo("10-kubeadm.conf") > 0)
                .mapToInt(MatchResult::start)
                .findFirst()
                .orElse(unit.length());
        return new KubeletCommand(seen, unit.substring(first, later) + KubeletUnit.dropIn() + unit.substring(later));
    }

    /** The command as it is written; empty if the unit has none. */
    String line() {
        return Matches.of(COMMAND, unit)
                .map(line -> line.strip().replaceAll("\\s+", " "))
                .reduce("", (_, last) -> last);
    }

    /** The flags that somebody has added beside kubeadm's file, once a plan's earlier steps have written the unit. */
    static Map<String, String> addedFlags(Seen seen) {
        // A plan predicts the files that it writes, but not what systemctl prints of them.
        var parts = new TreeMap<String, String>();
        for (var part : seen.get(UNIT).out().split("(?=" + DROP_IN + ")", -1)) {
            parts.put(Matches.of(DROP_IN, part).findFirst().orElse(""), part);
        }
        for (var file : WRITTEN) {
            if (seen.get(file).exists()) {
                var name = file.equals(ForeignKubelet.UNIT) ? "" : file.path().replaceFirst(".*/", "");
                parts.put(name, seen.text(file.path()));
            }
        }
        var command = new KubeletCommand(seen, String.join("\n", parts.values()));
        var flags = command.flags(command.line().replace("$" + KUBEADMS, ""));
        flags.keySet().removeAll(Set.of("bootstrap-kubeconfig", "config", "kubeconfig"));
        return flags;
    }

    /** Whether the unit starts a kubelet. Drop-ins do not help if the unit's own file is missing or empty. */
    public boolean startsKubelet() {
        return DROP_IN.split(unit, 2)[0].contains("[Service]") && line().contains("kubelet");
    }

    public boolean hasArguments() {
        return line().contains(" ");
    }

    /** Those of the unit's environment files whose variables this class does not see. */
    List<String> unreadFiles() {
        return assigned(FILE).filter(path -> !isRead(path)).toList();
    }

    /** The values of a setting that count: an empty one makes systemd drop all before it. */
    private Stream<String> assigned(Pattern setting) {
        var values = Matches.of(setting, unit).map(String::strip).toList();
        return values.stream().skip(values.lastIndexOf("") + 1L);
    }

    private static boolean isRead(String path) {
        return Lists.with(ExtraArgs.FILES, NodeFiles.FLAGS, KUBESPRAYS_FILE).contains(Read.text(path));
    }

    /** A variable's value. That of a file replaces that of the unit, even if empty. */
    Optional<String> value(String name) {
        return inFiles(name)
                .or(() -> assigned(ENVIRONMENT)
                        .flatMap(line -> Matches.of(WORD, line))
                        .map(KubeletCommand::unquoted)
                        .filter(word -> word.startsWith(name + "="))
                        .map(word -> unquoted(word.substring(name.length() + 1)).replace("%%", "%"))
                        .reduce((_, last) -> last));
    }

    Optional<String> inFiles(String name) {
        var assignment = Pattern.compile("(?m)^[ \\t]*" + Pattern.quote(name) + "=(.*)");
        return assigned(FILE)
                .filter(KubeletCommand::isRead)
                .flatMap(path -> Matches.of(assignment, joined(seen.text(path))))
                .map(value -> unquoted(value.strip()))
                .reduce((_, last) -> last);
    }

    private static String unquoted(String text) {
        return text.replaceFirst("^([\"'])(.*)\\1$", "$2").replace("\\\"", "\"");
    }

    /** The names of the variables that stand for arguments. */
    List<String> variables() {
        return Matches.of(WORD, line())
                .filter(word -> word.matches("\\$\\w+"))
                .map(word -> word.substring(1))
                .toList();
    }

    /** The words of the command or of a part of it, with the values of their variables. They keep their quotes. */
    List<String> words(String part) {
        return Matches.of(WORD, part.replace("%%", "%"))
                .flatMap(word -> word.matches("\\$\\w+")
                        ? Matches.of(WORD, value(word.substring(1)).orElse(""))
                        : Stream.of(EMBEDDED.matcher(word)
                                .replaceAll(it -> Matcher.quoteReplacement(
                                        value(it.group(1)).orElse(it.group())))))
                .toList();
    }

    /** The flags of the command or of a part of it. */
    Map<String, String> flags(String part) {
        var words =
                words(part).stream().map(word -> word.replaceAll("[\"']", "")).toList();
        var flags = new TreeMap<String, String>();
        for (int i = 0; i < words.size(); i++) {
            int end = i + 1 < words.size() && !words.get(i + 1).startsWith("-") ? i + 2 : i + 1;
            Documents.flags(words.subList(i, end)).forEach((flag, value) -> flags.merge(flag, value, ExtraArgs::both));
        }
        return flags;
    }

    /** Whether a word means the same in kubeadm's file. systemd expands {@code %H} to the host's name only in a unit. */
    static boolean isPlain(String word) {
        return !word.matches(".*([\\s\"'\\\\$]|%[A-Za-z]).*");
    }
}

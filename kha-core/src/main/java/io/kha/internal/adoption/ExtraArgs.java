package io.kha.internal.adoption;

import io.kha.internal.render.PoolKubelet;
import io.kha.internal.util.Matches;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A kubelet's {@code KUBELET_EXTRA_ARGS}. They come after kubeadm's flags, and so override the definition's. */
public record ExtraArgs(Seen seen) {
    public static final String NAME = "KUBELET_EXTRA_ARGS";
    static final List<Read.File> FILES =
            List.of(Read.text("/etc/default/kubelet"), Read.text("/etc/sysconfig/kubelet"));
    public static final List<Read<?>> READS = List.of(FILES.get(0), FILES.get(1), NodeFiles.UNIT);

    private static final Pattern IN_FILE = Pattern.compile("(?m)^[ \\t]*" + NAME + "=(.*)");
    private static final Pattern IN_UNIT = Pattern.compile(
            "(?m)^[ \\t]*Environment=.*?" + NAME + "=((?<=\"" + NAME + "=)(?:\\\\.|[^\"\n])*+|\"[^\"\n]*\"|\\S*)");
    private static final Pattern WHOLE = Pattern.compile("(?m)^[ \\t]*" + NAME + "=(?:\\\\\\R|.)*+");

    /** A flag's name, the quote of its value, and the value if it has one. */
    private static final Pattern FLAG = Pattern.compile(
            "(?<=[\\s\"'=])(--[\\w-]+)(?:[= ](\\\\?[\"']|)([^-\\s\"'\\\\][^\\s\"'\\\\]*)\\2|(?![=\\w-])) *");

    /** Each host has its own values of these from kubeadm or kha. */
    private static final Set<String> OF_HOST =
            Set.of("bootstrap-kubeconfig", "cgroup-driver", "config", "kubeconfig", "node-ip");

    /** A unit or a file of variables, without continuation lines. */
    public static String joined(String text) {
        return text.replaceAll("\\\\\\R", " ");
    }

    /** The flags for the kubelet's next start. For systemd, a file's variable replaces that of a drop-in, even if empty. */
    public Map<String, String> flags() {
        var unit = joined(seen.get(NodeFiles.UNIT).out());
        var command = new NodeFiles(seen).kubeletCommand();
        var known = command.contains(" ");
        var line = Stream.concat(
                        Matches.of(IN_UNIT, unit).map(it -> it.replace("%%", "%")),
                        FILES.stream()
                                .filter(file -> !known || unit.contains(file.path()))
                                .flatMap(file -> Matches.of(IN_FILE, joined(seen.text(file.path())))))
                .filter(any -> !known || command.contains(NAME))
                .reduce("", (earlier, last) -> last);
        var words = List.of(line.replaceAll("\\\\?[\"']", "").strip().split("\\s+", -1));
        var flags = new TreeMap<String, String>();
        for (int i = 0; i < words.size(); i++) {
            int end = i + 1 < words.size() && !words.get(i + 1).startsWith("-") ? i + 2 : i + 1;
            Documents.flags(words.subList(i, end)).forEach((flag, value) -> flags.merge(flag, value, ExtraArgs::both));
        }
        flags.entrySet().removeIf(it -> OF_HOST.contains(it.getKey()) || KubeadmsOwn.has("kubelet", it.toString()));
        return flags;
    }

    /** The value of a flag that is given twice. The kubelet adds up pairs, such as those of {@code feature-gates}. */
    public static String both(String first, String second) {
        if (!second.matches("[\\w./-]+[=<].*")) {
            return second;
        }
        return ("," + first).endsWith("," + second) ? first : first + "," + second;
    }

    /** Those that suit other hosts too. */
    Map<String, String> portable() {
        var flags = flags();
        flags.remove(PoolKubelet.TAINTS); // pools have the taints that the nodes have now
        flags.entrySet().removeIf(flag -> !isPortable(flag.getKey(), flag.getValue(), seen));
        return flags;
    }

    /** Another host's kubelet would not start with this host's address, or without the file that a setting names. */
    static boolean isPortable(String name, Object value, Seen host) {
        return !name.matches("(?i).*(conf|config|file|config-dir|bin-dir)")
                && !value.toString().matches(".*%[A-Za-z].*") // systemd expands it, as %H to the host's name
                && !List.of(value.toString().split("[^\\w.:]|(?<=\\.\\d{1,3}):", -1))
                        .contains(host.host().address());
    }

    /** The texts of the files that lose a flag when these values, by names such as {@code --v}, are taken out. */
    public Map<String, String> without(Map<String, String> flags) {
        var texts = new TreeMap<String, String>();
        for (var file : flags.isEmpty() ? List.<Read.File>of() : FILES) {
            var text = seen.text(file.path());
            var left = WHOLE.matcher(text).replaceAll(line -> Matcher.quoteReplacement(without(line.group(), flags)));
            if (!left.equals(text)) {
                texts.put(file.path(), left);
            }
        }
        return texts;
    }

    private static String without(String line, Map<String, String> flags) {
        return FLAG.matcher(line).replaceAll(flag -> {
            var given = flags.get(flag.group(1));
            var value = flag.group(3) == null ? "true" : flag.group(3);
            var same = given != null && ("," + given + ",").contains("," + value + ",");
            return same ? "" : Matcher.quoteReplacement(flag.group());
        });
    }
}

package io.kha.internal.adoption;

import io.kha.internal.checks.Judgement;
import io.kha.internal.render.PoolKubelet;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A kubelet's flags beside kubeadm's file: {@code KUBELET_EXTRA_ARGS}, and those that somebody has added to its unit. */
public record ExtraArgs(Seen seen) {
    static final String NAME = "KUBELET_EXTRA_ARGS";
    static final List<Read.File> FILES =
            List.of(Read.text("/etc/default/kubelet"), Read.text("/etc/sysconfig/kubelet"));
    // Not NodeFiles.FLAGS: two classes that initialize each other can deadlock.
    public static final List<Read<?>> READS =
            List.of(FILES.get(0), FILES.get(1), KubeletCommand.UNIT, Read.text(NodeFiles.FLAGS_PATH));

    private static final Pattern WHOLE = Pattern.compile("(?m)^[ \\t]*" + NAME + "=(?:\\\\\\R|.)*+");

    /** A flag's name, the quote of its value, and the value if it has one. */
    private static final Pattern FLAG = Pattern.compile(
            "(?<=[\\s\"'=])(--[\\w-]+)(?:[= ](\\\\?[\"']|)([^-\\s\"'\\\\][^\\s\"'\\\\]*)\\2|(?![=\\w-])) *");

    /** Each host has its own values of these from kubeadm or kha. */
    private static final Set<String> OF_HOST =
            Set.of("bootstrap-kubeconfig", "cgroup-driver", "config", "kubeconfig", "node-ip");

    /** Without a command that tells, the variable counts wherever it is set. */
    private KubeletCommand command() {
        var command = KubeletCommand.of(seen);
        var files = FILES.stream().map(file -> "\nEnvironmentFile=" + file.path());
        return command.hasArguments()
                ? command
                : new KubeletCommand(
                        seen, command.unit() + files.collect(Collectors.joining()) + "\nExecStart=kubelet $" + NAME);
    }

    private Map<String, String> ofVariable() {
        var command = command();
        return command.flags(command.line().contains(NAME) ? "$" + NAME : "");
    }

    /** The flags for the kubelet's next start. */
    Map<String, String> flags() {
        return flags(new NodeFiles(seen).allFlags());
    }

    /** The same if kubeadm's file has these, which override what comes before them in the command. */
    public Map<String, String> flags(Map<String, String> kubeadms) {
        var command = command();
        var parts = command.line().split("\\$" + KubeletCommand.KUBEADMS, 2);
        var flags = ofVariable();
        if (parts.length == 2 && new NodeFiles(seen).takesKhasPrograms()) {
            var before = command.flags(parts[0]);
            kubeadms.forEach((flag, value) ->
                    before.computeIfPresent(flag, (_, own) -> both(own, value).equals(value) ? null : own));
            command.flags(parts[1]).forEach((flag, value) -> before.merge(flag, value, ExtraArgs::both));
            flags = before;
        }
        flags.entrySet().removeIf(it -> OF_HOST.contains(it.getKey()) || KubeadmsOwn.has("kubelet", it.toString()));
        return flags;
    }

    /** Where one of the flags is set, for messages. */
    public String place(String flag) {
        return ofVariable().containsKey(flag) ? NAME : "the kubelet's unit";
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
        flags.values().removeIf(value -> !KubeletCommand.isPlain(value));
        flags.entrySet().removeIf(flag -> !isPortable(flag.getKey(), flag.getValue(), seen));
        return flags;
    }

    /** Another host's kubelet would not start with this host's address, or without the file that a setting names. */
    static boolean isPortable(String name, Object value, Seen host) {
        return !Judgement.of(Judgement.KUBELET, name, value).is(Judgement.Kind.NEEDS_PREPARATION)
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

package io.kha.internal.adoption;

import io.kha.internal.render.UnitFiles;
import io.kha.internal.util.Matches;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A kubelet in /usr/local/bin, as kubespray and KubeKey install it. KubeKey's has further flags in its version of
 * kubeadm's drop-in. kubespray's reads none of kubeadm's files, but {@link #VARIABLES} and {@link #CONFIG}.
 */
public record ForeignKubelet(Seen seen) {
    public static final String FOLDER = "/usr/local/bin/";
    public static final Read.File UNIT = Read.text("/etc/systemd/system/kubelet.service");
    public static final Read.File DROP_IN = Read.text(UnitFiles.KUBEADM_DROP_IN);
    private static final Read.File CONFIG = Read.text("/etc/kubernetes/kubelet-config.yaml");
    private static final Read.File VARIABLES = Read.text("/etc/kubernetes/kubelet.env");
    private static final Read.File EXTRA = Read.text("/etc/default/kubelet");
    static final List<Read<?>> READS = List.of(UNIT, DROP_IN, CONFIG, VARIABLES, EXTRA);

    private static final Pattern COMMAND = Pattern.compile("(?m)^ExecStart=[-@+!]*(.*)");
    private static final Pattern FILE = Pattern.compile("(?m)^EnvironmentFile=-?(\\S+)");
    private static final Pattern IN_UNIT = Pattern.compile("(?m)^Environment=\"?(\\w+)=(.*?)\"?\\s*$");
    private static final Pattern IN_FILE = Pattern.compile("(?m)^(\\w+)=\"?(.*?)\"?\\s*$");

    /** The command in the text of a unit with its drop-ins; empty if it has none. */
    static String command(String unit) {
        return Matches.of(COMMAND, ExtraArgs.joined(unit))
                .map(line -> line.strip().replaceAll("\\s+", " "))
                .reduce("", (earlier, last) -> last);
    }

    private String unit() {
        return ExtraArgs.joined(seen.text(UNIT.path()) + "\n" + seen.text(DROP_IN.path()));
    }

    /** Needs only {@link #UNIT} and {@link #DROP_IN}. */
    public boolean exists() {
        return command(unit()).startsWith(FOLDER + "kubelet ");
    }

    private List<String> words() {
        var values = new HashMap<String, String>();
        IN_UNIT.matcher(unit()).results().forEach(line -> values.put(line.group(1), line.group(2)));
        if (unit().contains(VARIABLES.path())) {
            IN_FILE.matcher(ExtraArgs.joined(seen.text(VARIABLES.path())))
                    .results()
                    .forEach(line -> values.put(line.group(1), line.group(2)));
        }
        if (unit().contains(EXTRA.path())) { // it replaces the unit's variables, and kha's drop-in reads it too
            Matches.of(IN_FILE, seen.text(EXTRA.path())).forEach(values::remove);
        }
        return Stream.of(command(unit()).split(" "))
                .map(word -> word.startsWith("$") ? values.getOrDefault(word.substring(1), "") : word)
                .flatMap(text -> Stream.of(text.split("\\s+")))
                .toList();
    }

    /** Whether this class sees all that the kubelet is started with. */
    public boolean isConvertible() {
        var flags = Documents.flags(words());
        var files = Set.of(VARIABLES.path(), EXTRA.path(), NodeFiles.FLAGS_PATH);
        return exists()
                && command(unit()).equals(new NodeFiles(seen).kubeletCommand())
                && Matches.of(FILE, seen.get(NodeFiles.UNIT).out()).allMatch(files::contains)
                && Matches.of(IN_UNIT, seen.get(NodeFiles.UNIT).out()).noneMatch(this::isSetElsewhere)
                && Set.of(CONFIG.path(), NodeFiles.KUBELET_PATH).contains(flags.getOrDefault("config", ""))
                && words().stream().filter(word -> word.startsWith("-")).count() == flags.size()
                && words().stream().noneMatch(word -> word.matches(".*[\"'\\\\$].*"));
    }

    /** Whether the kubelet has nothing but kubeadm's flags and fields, so that new ones reach it as it is. */
    public boolean followsKubeadm() {
        return flags().isEmpty() && !hasOwnConfig() && !new NodeFiles(seen).ignoresKubeadm();
    }

    /** Whether another drop-in sets a variable of the command that kha's command lacks. */
    private boolean isSetElsewhere(String variable) {
        return command(unit()).contains("$" + variable) && !unit().contains(variable + "=");
    }

    private boolean hasOwnConfig() {
        return exists() && CONFIG.path().equals(Documents.flags(words()).get("config"));
    }

    /** kubespray binds each kubelet to its node's address, by a field that no file for several nodes can have. */
    private Optional<String> address() {
        return Optional.of(Documents.first(seen.text(CONFIG.path()))
                        .path("address")
                        .asText())
                .filter(address -> hasOwnConfig() && address.equals(seen.host().address()));
    }

    /** The flags that the kubelet has besides those of kha's drop-in and of the files that it names. */
    Map<String, String> flags() {
        var flags = exists() ? Documents.flags(words()) : new TreeMap<String, String>();
        flags.keySet().removeAll(Set.of("bootstrap-kubeconfig", "kubeconfig", "config"));
        address().ifPresent(address -> flags.putIfAbsent("address", address));
        return flags;
    }

    /** The configuration that goes with {@link #flags}; empty if the kubelet reads kubeadm's. */
    public Optional<String> config() {
        return Optional.of(seen.text(CONFIG.path()))
                .filter(text -> hasOwnConfig() && !text.isEmpty())
                .map(text -> address().isPresent() ? text.replaceFirst("(?m)^address:.*\n", "") : text);
    }

    /** What the unit's files say besides the command, such as the cgroups to make before a start. */
    public String otherSettings() {
        return unit().replaceAll("(?m)^(ExecStart=|EnvironmentFile=|Environment=\"?KUBELET_|#).*\n?", "");
    }
}

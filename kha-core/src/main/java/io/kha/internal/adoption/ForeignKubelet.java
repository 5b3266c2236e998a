package io.kha.internal.adoption;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.render.UnitFiles;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * A kubelet in /usr/local/bin, as kubespray and KubeKey install it. KubeKey's has further flags in its version of
 * kubeadm's drop-in. kubespray's reads none of kubeadm's files, but its own variables and {@link #CONFIG}.
 */
public record ForeignKubelet(Seen seen) {
    public static final String FOLDER = "/usr/local/bin/";
    static final String UNIT_PATH = "/etc/systemd/system/kubelet.service";
    public static final Read.File UNIT = Read.text(UNIT_PATH);
    public static final Read.File DROP_IN = Read.text(UnitFiles.KUBEADM_DROP_IN);
    private static final Read.File CONFIG = Read.text("/etc/kubernetes/kubelet-config.yaml");
    static final List<Read<?>> READS = List.of(UNIT, DROP_IN, CONFIG, KubeletCommand.KUBESPRAYS_FILE);

    /** By the two files that a conversion replaces. */
    private KubeletCommand command() {
        return new KubeletCommand(seen, seen.text(UNIT.path()) + "\n" + seen.text(DROP_IN.path()));
    }

    /** Needs only {@link #UNIT} and {@link #DROP_IN}. */
    public boolean exists() {
        return command().line().startsWith(FOLDER + "kubelet ");
    }

    /** The command without the variables that kha's drop-in takes from the same files. */
    private String ownPart() {
        var line = command().line().replace("$" + KubeletCommand.KUBEADMS, "");
        return command().inFiles(ExtraArgs.NAME).isPresent() ? line.replace("$" + ExtraArgs.NAME, "") : line;
    }

    private Map<String, String> ownFlags() {
        return exists() ? command().flags(ownPart()) : new TreeMap<>();
    }

    /** Whether this class sees all that the kubelet is started with. */
    public boolean isConvertible() {
        var whole = KubeletCommand.of(seen);
        var words = command().words(ownPart());
        return exists()
                && command().line().equals(whole.line())
                && whole.unreadFiles().isEmpty()
                && whole.variables().stream() // kha's command has only the one that another drop-in may set
                        .filter(name -> !name.equals(ExtraArgs.NAME))
                        .allMatch(name -> whole.value(name).equals(command().value(name)))
                && Set.of(CONFIG.path(), NodeFiles.KUBELET_PATH)
                        .contains(ownFlags().getOrDefault("config", ""))
                && words.stream().filter(word -> word.startsWith("-")).count()
                        == ownFlags().size()
                && words.stream().allMatch(KubeletCommand::isPlain);
    }

    /** Whether the kubelet has nothing but kubeadm's flags and fields, so that new ones reach it as it is. */
    public boolean followsKubeadm() {
        return flags().isEmpty() && !hasOwnConfig() && !new NodeFiles(seen).ignoresKubeadm();
    }

    private boolean hasOwnConfig() {
        return CONFIG.path().equals(ownFlags().get("config"));
    }

    /** kubespray binds each kubelet to its node's address, by a field that no file for several nodes can have. */
    private Optional<String> address() {
        return Optional.of(asText(Documents.first(seen.text(CONFIG.path())).path("address")))
                .filter(address -> hasOwnConfig() && address.equals(seen.host().address()));
    }

    /** The flags that the kubelet has besides those of kha's drop-in and of the files that it names. */
    Map<String, String> flags() {
        var flags = ownFlags();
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
        return command().unit().replaceAll("(?m)^(ExecStart=|EnvironmentFile=|Environment=\"?KUBELET_|#).*\n?", "");
    }
}

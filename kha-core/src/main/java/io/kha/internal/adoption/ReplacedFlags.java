package io.kha.internal.adoption;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.render.PoolKubelet;
import io.kha.step.Seen;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The flags that a kubelet gets only from the unit and the drop-in that its first upgrade replaces. */
public record ReplacedFlags(Seen seen) {
    private Map<String, String> all() {
        var node = new NodeFiles(seen);
        if (!node.takesKhasPrograms()) {
            return new TreeMap<>();
        }
        var now = KubeletCommand.of(seen);
        var later = now.replaced();
        var kept = later.flags(later.line());
        kept.putIfAbsent("cgroup-driver", asText(node.kubeletDocument().path("cgroupDriver")));
        var flags = now.flags(now.line());
        flags.entrySet()
                .removeIf(flag -> kept.containsKey(flag.getKey())
                        && items(kept.get(flag.getKey())).equals(items(flag.getValue())));
        flags.keySet().removeAll(Set.of("bootstrap-kubeconfig", PoolKubelet.TAINTS)); // they count only for a join
        return flags;
    }

    private static Set<String> items(String value) {
        return Set.copyOf(List.of(value.split(",", -1)));
    }

    /** Those that kubeadm's file can have instead. kha's steps rely on the usual kubeconfig and configuration. */
    Map<String, String> movable() {
        var flags = all();
        flags.keySet().removeAll(Set.of("config", "kubeconfig"));
        flags.values().removeIf(value -> !KubeletCommand.isPlain(value));
        return flags;
    }

    /** Their names, such as {@code --v}, and those of variables that may have further ones in a file that kha does not read. */
    public List<String> names() {
        var now = KubeletCommand.of(seen);
        var unread = now.unreadFiles().stream().anyMatch(path -> !path.startsWith("/etc/kha/"));
        var variables = now.variables().stream()
                .filter(name -> unread && now.value(name).isEmpty())
                .filter(name -> !now.replaced().variables().contains(name));
        return Stream.concat(all().keySet().stream().map(flag -> "--" + flag), variables.map(name -> "$" + name))
                .toList();
    }
}

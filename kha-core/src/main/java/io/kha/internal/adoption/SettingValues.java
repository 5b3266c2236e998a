package io.kha.internal.adoption;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The settings in one of kubeadm's files, in a form in which they can be compared with those that kubeadm was given.
 *
 * @param values by names such as {@code --v}, {@code the volume /etc/oidc} or {@code evictionHard/memory.available}
 * @param own the names of the values that kubeadm writes without being told
 * @param lacking the names of those that kubeadm always writes, and the file lacks
 */
public record SettingValues(Map<String, String> values, Set<String> own, Set<String> lacking) {
    /** The names of the settings that kubeadm would write differently if it were given these. */
    public Set<String> differences(Map<String, String> given) {
        var names = new TreeSet<>(Documents.differences(values, given));
        names.removeIf(name -> own.contains(name) && !given.containsKey(name));
        names.addAll(lacking);
        return names;
    }

    /** Whether kha may have set this value without noting it among the settings in force. */
    public boolean isUnnoted(String name) {
        return values.containsKey(name) && KubeadmsOwn.has("unnoted", name + "=" + values.get(name));
    }
}

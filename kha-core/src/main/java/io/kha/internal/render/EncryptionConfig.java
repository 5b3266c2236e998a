package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.Secret;
import io.kha.internal.model.ClusterParts;
import io.kha.internal.model.SafeDefault;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Matches;
import io.kha.transport.Content;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The file that tells an apiserver the keys for Secrets. Kubernetes finds a Secret's key by name, so a key of the definition is named by its
 * digest. kha's own key never changes, and stays in the file for good, because any snapshot may need it.
 */
public final class EncryptionConfig {
    public static final String FLAG = "encryption-provider-config";
    public static final String PATH = PkiFiles.FOLDER + "kha-encryption.yaml";

    /** kha's own key alone. Backups take this file, and so leave the definition's keys out. */
    public static final String KEY_PATH = PkiFiles.FOLDER + "kha-encryption.key";

    /** The name that stands for no encryption. */
    public static final String PLAIN = "identity";

    /** The name of kha's own key. */
    public static final String OWN = "kha";

    private static final Pattern NAME = Pattern.compile("- (" + PLAIN + ")|name: ([\\w-]+)");
    private static final Pattern OWN_KEY = Pattern.compile("(?:^|name: " + OWN + ", secret: \")([A-Za-z0-9+/]{43}=)");

    private EncryptionConfig() {}

    /** Whether the apiservers read the file. */
    public static boolean isUsed(Cluster cluster) {
        return !cluster.kubeadm().encryptionKeys().isEmpty() || usesOwnKey(cluster);
    }

    /** Whether the file has kha's own key, or gets it. */
    public static boolean usesOwnKey(Cluster cluster) {
        return !SafeDefault.hasUsersEncryption(cluster)
                && (ownKey(cluster).isPresent()
                        || (cluster.kubeadm().encryptionKeys().isEmpty() && SafeDefault.ENCRYPTION.isOn(cluster)));
    }

    /** kha's own key; empty before it is made. */
    public static Optional<Secret> ownKey(Cluster cluster) {
        return ClusterParts.builtWith(cluster).keys().stream().findFirst();
    }

    /** kha's own key in the file at {@link #PATH} or {@link #KEY_PATH}. */
    public static Optional<Secret> ownKey(Secret file) {
        return Matches.of(OWN_KEY, file.revealText()).findFirst().map(Secret::of);
    }

    /** The names of the keys that the cluster should have, and {@link #PLAIN}. The first encrypts. */
    public static List<String> names(Cluster cluster) {
        var names = new ArrayList<>(defined(cluster).keySet());
        names.add(PLAIN);
        if (usesOwnKey(cluster)) {
            names.add(names.size() - (cluster.kubeadm().encryptSecrets().orElse(true) ? 1 : 0), OWN);
        }
        return names;
    }

    /** The names in a file. The first encrypts. */
    public static List<String> names(Secret file) {
        return NAME.matcher(file.revealText())
                .results()
                .map(found -> found.group(found.group(1) == null ? 2 : 1))
                .toList();
    }

    /** The file with all keys that exist, of which the named key encrypts. */
    public static Secret of(Cluster cluster, String first) {
        var keys = defined(cluster);
        ownKey(cluster).ifPresent(key -> keys.put(OWN, key));
        var text = new StringBuilder(
                "apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\nresources:\n- resources: [secrets]\n  providers:\n");
        for (var name : new LinkedHashSet<>(Lists.concat(List.of(first), names(cluster)))) {
            var key = keys.get(name);
            if (key != null) {
                text.append("  - secretbox: {keys: [{name: " + name + ", secret: \"" + key.revealText() + "\"}]}\n");
            } else if (name.equals(PLAIN)) {
                text.append("  - " + PLAIN + ": {}\n");
            }
        }
        return Secret.of(text.toString());
    }

    private static Map<String, Secret> defined(Cluster cluster) {
        var all = new LinkedHashMap<String, Secret>();
        cluster.kubeadm()
                .encryptionKeys()
                .forEach(key -> all.put("key-" + Content.of(key).sha256().substring(0, 12), key));
        return all;
    }
}

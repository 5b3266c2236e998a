package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.Secret;
import io.kha.transport.Content;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** The file that tells an apiserver the keys for Secrets. Kubernetes finds a Secret's key by name, so a key is named by its digest. */
public final class EncryptionConfig {
    public static final String FLAG = "encryption-provider-config";
    public static final String PATH = PkiFiles.FOLDER + "kha-encryption.yaml";

    /** The name that stands for no encryption. */
    public static final String PLAIN = "identity";

    private static final Pattern NAME = Pattern.compile("- (" + PLAIN + ")|name: ([\\w-]+)");

    private EncryptionConfig() {}

    /** The names of the definition's keys, then {@link #PLAIN}. */
    public static List<String> names(Cluster cluster) {
        return List.copyOf(providers(cluster).keySet());
    }

    /** The names in a file. The first encrypts. */
    public static List<String> names(Secret file) {
        return NAME.matcher(file.revealText())
                .results()
                .map(found -> found.group(found.group(1) == null ? 2 : 1))
                .toList();
    }

    /** The file with all keys of the definition, of which the named key encrypts. */
    public static Secret of(Cluster cluster, String first) {
        var others = providers(cluster);
        var head =
                "apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\nresources:\n- resources: [secrets]\n  providers:\n"
                        + Objects.requireNonNull(others.remove(first), first);
        return Secret.of(head + String.join("", others.values()));
    }

    private static Map<String, String> providers(Cluster cluster) {
        var all = new LinkedHashMap<String, String>();
        for (var key : cluster.kubeadm().encryptionKeys()) {
            var name = "key-" + Content.of(key).sha256().substring(0, 12);
            all.put(name, "  - secretbox: {keys: [{name: " + name + ", secret: \"" + key.revealText() + "\"}]}\n");
        }
        all.put(PLAIN, "  - " + PLAIN + ": {}\n");
        return all;
    }
}

package io.kha.internal.releases;

import io.kha.internal.util.Resources;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The fields of a KubeletConfiguration with their types. A field that is not listed may be a newer one. */
public final class KubeletFields {
    public static final String ROOT = "KubeletConfiguration";

    private static final Map<String, Map<String, String>> TYPES =
            Resources.lines(KubeletFields.class, "kubelet-fields.txt").stream()
                    .map(line -> line.split(" ", -1))
                    .collect(Collectors.groupingBy(row -> row[0], Collectors.toMap(row -> row[1], row -> row[2])));

    private static final List<String> COMMON = List.of("""
            apiVersion kind clusterDNS clusterDomain cgroupDriver containerRuntimeEndpoint
            cluster-dns cluster-domain cgroup-driver container-runtime-endpoint cloud-provider config root-dir hostname-override
            """.strip().split("\\s+"));

    private KubeletFields() {}

    /** Whether a field or flag is one that no pool may set. */
    public static boolean isCommon(String name) {
        return COMMON.contains(name);
    }

    /** Whether a flag sets a field, as {@code max-pods} sets {@code maxPods}. The flag wins. */
    public static boolean isFlagOf(String flag, String field) {
        return flag.replace("-", "").equalsIgnoreCase(field);
    }

    /** Returns the field that differs from a name only in capitals, dashes or underscores. The kubelet ignores such a name. */
    public static Optional<String> meantBy(String name) {
        return named(name).filter(field -> !field.equals(name));
    }

    /** Returns the field of this name, ignoring case, dashes and underscores. */
    public static Optional<String> named(String name) {
        var letters = name.replaceAll("[-_]", "");
        return of(ROOT).keySet().stream().filter(letters::equalsIgnoreCase).findFirst();
    }

    /** Returns the fields of {@link #ROOT} or of a type within it, each with its type. */
    public static Map<String, String> of(String type) {
        return TYPES.getOrDefault(type, Map.of());
    }
}

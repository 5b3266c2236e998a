package io.kha.internal.model;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Kubeadm.Component;
import io.kha.Oidc;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A default that new clusters get, and existing ones only when their definition asks: turning it on restarts components or can drop
 * traffic. {@link BuiltWith} tells which ones a cluster has.
 */
public enum SafeDefault {
    ENCRYPTION(
            "encrypt Secrets", _ -> Remedies.set("kubeadm.encryptSecrets", true).as("kubeadm.encryptSecrets: true")),
    NETWORK_POLICIES("enforce NetworkPolicies", _ -> Remedy.ENFORCE_POLICIES.as("network.enforcePolicies: true")),
    OIDC_GROUPS_PREFIX(
            "prefix OIDC groups (which RBAC bindings must follow)",
            _ -> Remedies.set("kubeadm.oidc.groupsPrefix", SafeDefault.GROUPS_PREFIX)
                    .as("kubeadm.oidc.groupsPrefix: \"oidc:\"")),
    EVICTION_THRESHOLDS(
            "keep the eviction thresholds that the definition leaves out",
            cluster -> ProtectiveValues.completedThresholds(cluster).entrySet().stream()
                    .map(it -> Remedies.set(it.getKey(), it.getValue())
                            .as(it.getKey() + ": " + it.getValue().toString().replace("=", ": ")))
                    .reduce((some, next) -> some.and(" and ", next))
                    .orElseThrow()),
    ETCD_CORRUPTION_CHECK("check etcd's data at startup", cluster -> {
        var all = ProtectiveValues.gates(cluster).orElseThrow();
        return Remedies.set("etcd.extraArgs.feature-gates", all).as("etcd.extraArgs.feature-gates: " + all);
    });

    public static final String GROUPS_PREFIX = "oidc:";

    /** What a new cluster is built with. */
    public static final BuiltWith ALL =
            new BuiltWith(Stream.of(values()).map(SafeDefault::stored).toList(), List.of());

    /** Not the flag that ends in {@code -automatic-reload}, which names no file. */
    private static final Pattern ENCRYPTION_FLAG = Pattern.compile("encryption-provider-config(?!-)");

    private final String effect;

    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    private final Function<Cluster, Remedies> edit;

    SafeDefault(String effect, Function<Cluster, Remedies> edit) {
        this.effect = effect;
        this.edit = edit;
    }

    /** The edit with which a definition asks for it. One that completes a value needs a cluster that has the value. */
    public Remedies edit(Cluster cluster) {
        return edit.apply(cluster);
    }

    public boolean isOn(Cluster cluster) {
        return asked(cluster).orElseGet(() -> applies(cluster) && isIn(ClusterParts.builtWith(cluster)));
    }

    /** A cluster that has the key goes on encrypting, even if its record is lost. */
    private boolean isIn(BuiltWith built) {
        return built.defaults().contains(stored())
                || (this == ENCRYPTION && !built.keys().isEmpty());
    }

    /** Whether a new cluster of this definition would have it, and this one does not. */
    public boolean isMissing(Cluster cluster) {
        return asked(cluster).isEmpty() && applies(cluster) && !isOn(cluster);
    }

    /** Names the defaults that a cluster lacks, with the one edit that asks for them all. */
    public static Optional<Diagnostic> missing(Cluster cluster) {
        var missing = Stream.of(values()).filter(it -> it.isMissing(cluster)).toList();
        var effects = missing.stream().map(it -> it.effect).collect(Collectors.joining(" or "));
        var warning = Diagnostic.warning("defaults", "unlike a new cluster, this one does not " + effects, "");
        return missing.stream()
                .map(it -> it.edit(cluster))
                .reduce((some, next) -> some.and(" and ", next))
                .map(edits -> Remedies.of("set ", edits, ", then ", Remedy.APPLY.run()))
                .map(remedy -> remedy.to(warning.withCode(ErrorCode.OUTDATED_DEFAULTS), cluster.wording()));
    }

    private Optional<Boolean> asked(Cluster cluster) {
        return switch (this) {
            case ENCRYPTION -> cluster.kubeadm().encryptSecrets();
            case NETWORK_POLICIES -> cluster.network().enforcePolicies();
            case OIDC_GROUPS_PREFIX ->
                cluster.kubeadm().oidc().flatMap(Oidc::groupsPrefix).map(GROUPS_PREFIX::equals);
            case EVICTION_THRESHOLDS, ETCD_CORRUPTION_CHECK -> Optional.empty(); // a definition names the values
        };
    }

    private boolean applies(Cluster cluster) {
        var kubeadm = cluster.kubeadm();
        return switch (this) {
            case ENCRYPTION ->
                cluster.kubernetes().atLeast(1, 15)
                        && kubeadm.encryptionKeys().isEmpty()
                        && !hasUsersEncryption(cluster);
            case NETWORK_POLICIES -> PolicyController.isDefault(cluster);
            case OIDC_GROUPS_PREFIX ->
                kubeadm.oidc().filter(it -> !it.groupsClaim().isEmpty()).isPresent()
                        && !kubeadm.extraArgs(Component.APISERVER).containsKey("oidc-groups-prefix");
            case EVICTION_THRESHOLDS ->
                !ProtectiveValues.completedThresholds(cluster).isEmpty();
            case ETCD_CORRUPTION_CHECK -> ProtectiveValues.gates(cluster).isPresent();
        };
    }

    /** Whether the definition gives the apiserver an encryption file of the user's own. */
    public static boolean hasUsersEncryption(Cluster cluster) {
        return Stream.concat(
                        cluster.kubeadm().extraArgs(Component.APISERVER).keySet().stream(),
                        cluster.kubeadm().patches().values().stream())
                .anyMatch(ENCRYPTION_FLAG.asPredicate());
    }

    /** The name in the masters' record and in backups. */
    public String stored() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

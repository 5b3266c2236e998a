package io.kha.internal.definition;

import static io.kha.internal.definition.Scalars.TEXT;

import io.kha.Pool;
import io.kha.Taint;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The keys for a pool of nodes. */
final class PoolSettings {
    private static final Section<Pool, Pool> POOL = Section.<Pool, String>by(
                    "",
                    "name",
                    "gpu",
                    "The name of the pool. The pool named masters has every master that is in no other pool.",
                    TEXT,
                    Pool::name,
                    Pool::named)
            .key(
                    "hosts",
                    "[192.168.60.91, 192.168.60.92]",
                    "The hosts of the pool. The address or name of a master or worker stands for that host; any other host is a further worker.",
                    HostSettings.HOSTS,
                    Pool::hosts,
                    Pool::hosts)
            .key(
                    "labels",
                    "{example.org/gpu: a100}",
                    "The labels of the nodes.",
                    new MapCodec<>(Scalars.FLAG, name -> name + ": \"\""),
                    Pool::labels,
                    Pool::labels)
            .key(
                    "taints",
                    "[\"example.org/gpu=true:NoSchedule\"]",
                    "The taints of the nodes, each as key=value:Effect or key:Effect.",
                    new ListCodec<>(
                            new AdvisingCodec<>(TEXT, "a taint is one text, not a mapping", PoolSettings::asText)),
                    pool -> pool.taints().stream().map(Taint::toString).toList(),
                    (pool, taints) -> pool.taints(taints.toArray(String[]::new)))
            .key(
                    "kubelet",
                    "{maxPods: 50}",
                    "Fields of the KubeletConfiguration that override the cluster's.",
                    FieldsCodec.CODEC,
                    Pool::kubelet,
                    Pool::kubelet)
            .key(
                    "kubeletArgs",
                    "{v: 4}",
                    "Flags of the kubelet that override the cluster's, with names without leading dashes.",
                    MapCodec.FLAGS,
                    Pool::kubeletArgs,
                    Pool::kubeletArgs)
            .key(
                    "system",
                    "{modules: [dm_crypt]}",
                    "What the pool's hosts get beyond the cluster's system.",
                    new SectionCodec<>(SystemSettings.OF_POOL),
                    Pool::system,
                    Pool::system)
            .optional(
                    "maxUnavailable",
                    "25%",
                    "How many of the pool's workers may be out of service at once: a number or a share. Default: that of maintenance.",
                    TEXT,
                    Pool::maxUnavailable,
                    Pool::maxUnavailable)
            .optional(
                    "holdVersion",
                    "true",
                    "Whether the pool's workers keep their version of Kubernetes in upgrades. Default: holdWorkers of maintenance.",
                    Scalars.SWITCH,
                    Pool::holdVersion,
                    Pool::holdVersion)
            .key(
                    "ssh",
                    "{user: ubuntu}",
                    "In what the login of the pool's hosts differs from the cluster's.",
                    SshSettings.OF_POOL,
                    Pool::ssh,
                    (pool, ssh) -> pool.ssh(before -> ssh));

    static final Codec<List<Pool>> POOLS = new ListCodec<>(new SectionCodec<>(POOL));

    private PoolSettings() {}

    /** Kubernetes' own objects have a taint as key, value and effect. */
    private static Optional<String> asText(Value taint) {
        if (!(taint instanceof Value.Fields given)) {
            return Optional.empty();
        }
        UnaryOperator<String> field = name ->
                Optional.ofNullable(given.fields().get(name)).map(Meant::text).orElse("");
        var value = field.apply("value");
        return Optional.of(
                field.apply("key").isEmpty() || field.apply("effect").isEmpty()
                        ? "write \"key=value:Effect\" or \"key:Effect\", without a space after the colon"
                        : "write \"" + field.apply("key") + (value.isEmpty() ? "" : "=" + value) + ":"
                                + field.apply("effect") + "\"");
    }
}

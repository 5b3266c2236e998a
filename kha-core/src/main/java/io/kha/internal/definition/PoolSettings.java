package io.kha.internal.definition;

import static io.kha.internal.definition.Scalars.TEXT;

import io.kha.Pool;
import io.kha.Taint;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The keys for a pool of nodes. */
final class PoolSettings {
    private static final Section<Pool, Pool> POOL = Section.<Pool, String>by(
                    "",
                    "name",
                    "gpu",
                    "The name of the node pool. A pool named masters contains every master that is in no other pool.",
                    TEXT,
                    Pool::name,
                    Pool::named)
            .key(
                    "hosts",
                    "[192.168.60.91, 192.168.60.92]",
                    "The hosts in the pool. The address or name of a listed master or worker refers to that host. Any other host is added to the cluster as a worker.",
                    HostSettings.HOSTS,
                    Pool::hosts,
                    Pool::hosts)
            .key(
                    "labels",
                    "{example.org/gpu: a100}",
                    "The labels of the pool's nodes.",
                    new MapCodec<>(Scalars.FLAG, name -> name + ": \"\""),
                    Pool::labels,
                    Pool::labels)
            .key(
                    "taints",
                    "[\"example.org/gpu=true:NoSchedule\"]",
                    "The taints of the nodes, each as key=value:Effect or key:Effect.",
                    new ListCodec<>(
                            new AdvisingCodec<>(TEXT, "a taint must be a string, not a mapping", PoolSettings::asText)),
                    pool -> pool.taints().stream().map(Taint::toString).toList(),
                    (pool, taints) -> pool.taints(taints.toArray(String[]::new)))
            .key(
                    "kubelet",
                    "{maxPods: 50}",
                    "KubeletConfiguration fields for the pool's nodes. They override kubeadm.kubelet.",
                    FieldsCodec.CODEC,
                    Pool::kubelet,
                    Pool::kubelet)
            .key(
                    "kubeletArgs",
                    "{v: 4}",
                    "Kubelet flags for the pool's nodes, without leading dashes. They override kubeadm.extraArgs.kubelet.",
                    MapCodec.FLAGS,
                    Pool::kubeletArgs,
                    Pool::kubeletArgs)
            .key(
                    "system",
                    "{modules: [dm_crypt]}",
                    "Operating system settings for the pool's hosts, in addition to the top-level system settings.",
                    new SectionCodec<>(SystemSettings.OF_POOL),
                    Pool::system,
                    Pool::system)
            .optional(
                    "maxUnavailable",
                    "25%",
                    "How many of the pool's workers may be out of service at once, as a number or a percentage. Default: maintenance.maxUnavailable.",
                    TEXT,
                    Pool::maxUnavailable,
                    Pool::maxUnavailable)
            .optional(
                    "holdVersion",
                    "true",
                    "Whether the pool's workers keep their Kubernetes version during upgrades. Default: maintenance.holdWorkers.",
                    Scalars.SWITCH,
                    Pool::holdVersion,
                    Pool::holdVersion)
            .key(
                    "ssh",
                    "{user: ubuntu}",
                    "SSH settings for the pool's hosts. They override the top-level ssh settings.",
                    SshSettings.OF_POOL,
                    Pool::ssh,
                    (pool, ssh) -> pool.ssh(_ -> ssh));

    static final Codec<List<Pool>> POOLS = new ListCodec<>(new SectionCodec<>(POOL));

    private PoolSettings() {}

    /** Kubernetes' own objects have a taint as key, value and effect. */
    private static Optional<Remedies> asText(Value taint) {
        if (!(taint instanceof Value.Fields given)) {
            return Optional.empty();
        }
        UnaryOperator<String> field = name ->
                Optional.ofNullable(given.fields().get(name)).map(Meant::text).orElse("");
        var value = field.apply("value");
        var text = field.apply("key") + (value.isEmpty() ? "" : "=" + value) + ":" + field.apply("effect");
        return Optional.of(
                field.apply("key").isEmpty() || field.apply("effect").isEmpty()
                        ? Remedies.of("write \"key=value:Effect\" or \"key:Effect\", without a space after the colon")
                        : KeyEdits.write(text).as("write \"" + text + "\""));
    }
}

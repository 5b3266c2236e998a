package io.kha.internal.recipe.pki;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.Kubeadm;
import io.kha.Kubeadm.Component;
import io.kha.Loss;
import io.kha.Secret;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Settled;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.state.RunningSettings;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.render.HostFileReaders;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import io.kha.internal.util.YamlTrees;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The keys that an apiserver loses when the user's own file of encryption keys changes. kha cannot tell which data still has them. */
public final class OwnEncryption {
    private static final String PLAIN = EncryptionConfig.PLAIN;

    /** @param writes whether the apiserver stores the resource with this key */
    private record Key(String resource, String name, Secret secret, boolean writes) {
        boolean covers(String other) {
            var group = other.contains(".") ? other.substring(other.indexOf('.') + 1) : "";
            return List.of(other, "*.*", "*." + group).contains(resource);
        }

        /** Whether a file reads what this key has written. Resources that a file leaves out are read as they are. */
        boolean isIn(List<Key> file) {
            var its = file.stream().filter(key -> key.covers(resource)).toList();
            return its.isEmpty()
                    ? name.equals(PLAIN)
                    : its.stream()
                            .anyMatch(key ->
                                    key.name.equals(name) && Arrays.equals(key.secret.reveal(), secret.reveal()));
        }
    }

    private OwnEncryption() {}

    private static Optional<String> flag(Cluster cluster) {
        var flags = cluster.kubeadm().extraArgs(Component.APISERVER);
        return Optional.ofNullable(
                flags.getOrDefault(EncryptionConfig.FLAG, flags.get("experimental-" + EncryptionConfig.FLAG)));
    }

    public static List<Read<?>> reads(Scope scope) {
        var cluster = scope.cluster();
        return !cluster.masters().contains(scope.host())
                ? List.of()
                : Lists.concat(
                        List.of(Read.text(Notes.MASTER), Apiservers.MANIFEST),
                        flag(cluster).isEmpty() ? List.of() : Apiservers.states(scope.host(), cluster));
    }

    private static List<Key> keys(byte[] file) {
        var keys = new ArrayList<Key>();
        var documents = YamlTrees.ifReadable(new String(file, StandardCharsets.UTF_8));
        for (var entry :
                documents.isEmpty() ? List.<JsonNode>of() : documents.getFirst().path("resources")) {
            for (var resource : entry.path("resources")) {
                int first = keys.size();
                for (var provider : entry.path("providers")) {
                    provider.properties().forEach(kind -> {
                        var given = kind.getValue();
                        // kms has a name and no key, and identity neither.
                        for (var key : given.has("keys") ? given.get("keys") : List.of(given)) {
                            var name = (kind.getKey() + " " + asText(key.path("name"))).strip();
                            keys.add(new Key(
                                    asText(resource),
                                    name,
                                    Secret.of(asText(key.path("secret"))),
                                    keys.size() == first));
                        }
                    });
                }
            }
        }
        return keys;
    }

    public static boolean needsKms(Secret file) {
        return keys(file.reveal()).stream().anyMatch(key -> key.name().startsWith("kms"));
    }

    private static Optional<byte[]> onHost(String path, Seen now) {
        return Optional.ofNullable(now.get(Read.secret(path)).secret()).map(Secret::reveal);
    }

    /** The file that the definition has the apiserver read at a path; empty if it is unknown. */
    private static Optional<byte[]> wanted(String path, Seen now, Cluster cluster) {
        var onHost = HostFileReaders.onHost(path, cluster, Component.APISERVER);
        return cluster.kubeadm().files(Component.APISERVER).entrySet().stream()
                .filter(file -> Kubeadm.path(Component.APISERVER, file.getKey()).equals(path))
                .map(Map.Entry::getValue)
                .findFirst()
                .or(() -> Optional.ofNullable(cluster.system().files().get(onHost)))
                .map(file -> file.content().inline())
                // A relative path leads to no keys.
                .or(() -> onHost.startsWith("/") ? onHost(onHost, now) : Optional.of(new byte[0]));
    }

    private static List<Key> lost(Seen now, Cluster cluster) {
        if (!cluster.masters().contains(now.host()) || EncryptionConfig.isUsed(cluster) || !Roles.isMaster(now)) {
            return List.of();
        }
        var running = new RunningSettings(now, cluster);
        var path = running.encryptionFile();
        var none = Optional.of(new byte[0]);
        var had = path.isEmpty()
                ? none
                : path.filter(file -> file.startsWith("/")).flatMap(file -> onHost(file, now));
        // A plan that drops a flag which was added by hand is refused elsewhere.
        var flag = flag(cluster).or(() -> path.filter(_ -> cluster.binaries().isEmpty()));
        var wanted = flag.isEmpty() ? none : wanted(flag.get(), now, cluster);
        if (!running.known() || had.isEmpty() || wanted.isEmpty()) {
            return List.of();
        }
        var before = keys(had.get());
        var after = keys(wanted.get());
        var unencrypted = after.stream()
                .filter(key -> before.stream().noneMatch(old -> old.covers(key.resource())))
                .map(key -> new Key(key.resource(), PLAIN, Secret.of(""), true));
        return Stream.concat(before.stream(), unencrypted)
                .filter(key -> !key.isIn(after))
                .toList();
    }

    /** Refuses to take from a running apiserver the key with which it writes. An earlier step that replaces the file has named the loss. */
    public static Optional<Decision> refusal(Seen seen, Fleet fleet) {
        var now = fleet.advisory().seen(seen.host());
        var writing = lost(now, fleet.cluster()).stream()
                .filter(Key::writes)
                .map(key -> key.name() + " for " + key.resource())
                .distinct()
                .toList();
        return writing.isEmpty()
                        || !Apiservers.runs(seen.host(), fleet)
                        || new RunningSettings(now, fleet.cluster())
                                .encryptionFile()
                                .filter(path ->
                                        Settled.get(seen, Read.secret(path)).isEmpty())
                                .isPresent()
                ? Optional.empty()
                : Optional.of(
                        Reported.refused(
                                fleet,
                                seen.host().name(),
                                Diagnostics.of("the apiserver could no longer decrypt its data")
                                        .withDetail(
                                                ". ",
                                                "It encrypts with "
                                                        + Shown.plain(String.join(", ", writing))
                                                        + ", which is missing from the definition's "
                                                        + EncryptionConfig.FLAG + " or has another secret there"),
                                Remedies.of("keep the current key unchanged"
                                                + new RunningSettings(now, fleet.cluster())
                                                        .encryptionFile()
                                                        .map(file -> ", as " + file + " has it")
                                                        .orElse("")
                                                + ", and give a new key another name")
                                        .line(
                                                ". ",
                                                "Remove the old key in a later apply, after the new key is listed first and all data is re-encrypted, for example with `kubectl get secrets -A -o json | kubectl replace -f -`")));
    }

    public static List<Loss> losses(String step, Seen seen, Cluster cluster) {
        return lost(seen, cluster).stream()
                .map(key -> Loss.of(
                        Loss.ENCRYPTION_KEY,
                        seen.host().name(),
                        key.name(),
                        step,
                        "the apiserver can no longer decrypt data that is still stored with this provider and key"))
                .distinct()
                .toList();
    }
}

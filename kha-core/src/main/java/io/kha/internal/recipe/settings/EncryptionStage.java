package io.kha.internal.recipe.settings;

import static io.kha.internal.recipe.pki.EncryptionFile.REWRITE;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.base.Settled;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.components.Components;
import io.kha.internal.recipe.kubeadm.SettingNotes;
import io.kha.internal.recipe.pki.EncryptionFile;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Retry;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Changes the keys for Secrets. Each stage ends on all masters before the next begins, so every apiserver can read every Secret at each moment. */
public enum EncryptionStage implements MaintenanceStep, Disruptive {
    KEYS(StepId.ENCRYPTION_KEYS, "the apiserver has the definition's keys and no other"),
    FIRST(StepId.ENCRYPTION_FIRST, "the apiserver writes Secrets as the definition says"),
    REWRITTEN(StepId.ENCRYPTION_REWRITTEN, "all Secrets are stored as the definition says"),
    ENDED(StepId.ENCRYPTION_ENDED, "the master's marker file for re-encrypting Secrets is removed");

    private final String id;
    private final String title;

    EncryptionStage(StepId id, String title) {
        this.id = id.id();
        this.title = title;
    }

    /** A definition that turns encryption off does not tell whether the cluster has a key. */
    public static List<Host> masters(Cluster cluster) {
        return EncryptionConfig.isUsed(cluster)
                        || cluster.kubeadm().encryptSecrets().isPresent()
                ? cluster.masters()
                : List.of();
    }

    /** The note that says "done" goes last, or the others would ask for the work again. */
    public static List<Host> lastMasterFirst(Cluster cluster) {
        return masters(cluster).reversed();
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public String title() {
        return title;
    }

    @Override
    public Set<Outage> outages(Host host, Cluster cluster, List<Op> ops) {
        return this == REWRITTEN || this == ENDED ? Set.of() : Set.of(Outage.APISERVER_RESTART);
    }

    public Unfinished restart() {
        return new Unfinished(id.replace('/', '-'));
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return List.of(
                EncryptionFile.READ, KEYS.restart().read(), FIRST.restart().read(), REWRITE.read());
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        // settings/files has refused the last two.
        if (!EncryptionConfig.isUsed(fleet.cluster())
                || !seen.get(EncryptionFile.READ).exists()
                || EncryptionFile.hasUndefinedKeys(seen, fleet)) {
            return Decision.satisfied();
        }
        var decision = switch (this) {
            case KEYS -> keys(seen, fleet);
            case FIRST -> first(seen, fleet);
            case REWRITTEN -> rewritten(seen, fleet);
            case ENDED ->
                Decision.of(
                        "the Secrets are re-encrypted",
                        isRewritten(fleet)
                                ? NeededOps.removed(seen, REWRITE.read().path())
                                : List.of());
        };
        return decision instanceof Decision.Change && !ControlPlane.allAnswer(fleet)
                ? ControlPlane.needsAll(fleet, "a change of encryption keys")
                : decision;
    }

    private static Decision rewritten(Seen seen, Fleet fleet) {
        var note = REWRITE.read().path();
        if (!Roles.isMaster(seen)) {
            return Decision.of("the host joins after the Secrets are re-encrypted", NeededOps.removed(seen, note));
        }
        return EncryptionFile.isRewriteNoted(fleet) && isFirstMaster(seen, fleet) && !isRewritten(fleet)
                ? Decision.change(
                        "the first encryption key has changed",
                        rewrite(seen, fleet),
                        NeededOps.written(note, "0644", Content.of("done\n")))
                : Decision.satisfied();
    }

    private static boolean isRewritten(Fleet fleet) {
        return ControlPlane.existing(fleet)
                .filter(first -> fleet.seen(first).get(REWRITE.read()).size() > 0)
                .isPresent();
    }

    private Decision keys(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var defined = EncryptionConfig.names(cluster);
        var has = EncryptionFile.names(seen, fleet);
        if (has.isEmpty()) {
            return Decision.refused(
                    seen.host().name(), EncryptionConfig.PATH + " has no keys", "copy the file from another master");
        }
        var dropped = has.stream().filter(name -> !defined.contains(name)).toList();
        // An apiserver whose restart is open may still encrypt with another key than its file says.
        if (dropped.contains(has.getFirst())
                || (!dropped.isEmpty() && seen.get(FIRST.restart().read()).exists())) {
            return Decision.refused(
                    "kubeadm.encryptionKeys",
                    "the definition drops " + String.join(", ", dropped) + ", with which apiservers still encrypt",
                    "keep that key in encryptionKeys, listed after the new key, and remove it in a later apply");
        }
        var ops = new ArrayList<Op>();
        // A restore can bring Secrets of any key back, so no earlier rewrite counts.
        if (!dropped.isEmpty() && isFirstMaster(seen, fleet)) {
            ops.add(rewrite(seen, fleet));
        }
        ops.addAll(change(has.getFirst(), seen, fleet));
        return Decision.of("the keys are " + words(has) + ", not " + words(defined), ops);
    }

    private static String words(List<String> names) {
        return names.stream()
                .filter(name -> !name.equals(EncryptionConfig.PLAIN))
                .toList()
                .toString();
    }

    private Decision first(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var first = EncryptionConfig.names(cluster).getFirst();
        var ops = new ArrayList<>(change(first, seen, fleet));
        if (ops.isEmpty()) {
            return Decision.satisfied();
        }
        if (cluster.binaries().isEmpty()
                && Roles.isNode(seen)
                && ControlPlane.allAnswer(fleet) // an absent master may have the settings
                && SettingNotes.inForce(SettingGroup.APISERVER, seen, fleet).isEmpty()
                && Settled.unlessPending(
                                () -> EncryptionFile.inUse(seen, cluster).isEmpty())
                        .orElse(false)) {
            return Retry.after(Decision.refused(
                    seen.host().name(),
                    "the apiserver cannot be given the keys, because its settings are unknown",
                    "plan again when the API answers and no upgrade is due"));
        }
        ops.addFirst(REWRITE.begin());
        return Decision.change(
                first.equals(EncryptionConfig.PLAIN)
                        ? "the definition turns encryption off"
                        : "the apiserver does not encrypt with the key " + first + " yet",
                ops);
    }

    private static boolean isFirstMaster(Seen seen, Fleet fleet) {
        return ControlPlane.existing(fleet).equals(Optional.of(seen.host()));
    }

    private List<Op> change(String first, Seen seen, Fleet fleet) {
        var ops = new ArrayList<>(EncryptionFile.write(first, seen, fleet));
        var interrupted = seen.get(restart().read()).exists();
        if (!Roles.isMaster(seen) || (ops.isEmpty() && !interrupted)) {
            return ops;
        }
        ops.add(Components.of(fleet.cluster()).restartApiserver(seen.host()));
        return Components.inTurn(restart(), ops, seen, fleet);
    }

    private static Op rewrite(Seen seen, Fleet fleet) {
        return HostScript.of("rewrite-secrets", Names.apiserver(seen.host(), fleet.cluster()))
                .detached(Duration.ofHours(6), Map.of());
    }
}

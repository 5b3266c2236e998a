package io.kha.internal.recipe.settings;

import static io.kha.internal.util.JsonTrees.JSON;
import static io.kha.internal.util.JsonTrees.asText;

import io.kha.ErrorCode;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.render.KubeadmDocuments;
import io.kha.internal.render.KubeadmSettings;
import io.kha.internal.render.Kubeconfig;
import io.kha.internal.step.Cells;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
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
import tools.jackson.core.JacksonException;

/**
 * Writes etcd's members into kubeadm-config, from which joins and upgrades make their manifests. Uses a master's kubectl, because a restore
 * needs this without kha-k8s too. Reads the ConfigMap only during the apply: before a restore the API has another one, or none.
 */
public final class EtcdServersStored extends FixedReadsStep implements MaintenanceStep {
    /** Left on a master whose apiserver gets a new list. */
    static final Unfinished DUE = new Unfinished("etcd-servers-stored");

    private static final String PATH = ApiLists.KUBEADM_CONFIG.path();

    public EtcdServersStored() {
        super(StepId.KUBEADM_ETCD_SERVERS_STORED, "kubeadm-config has etcd's members", List.of(DUE.read()));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (!seen.get(DUE.read()).exists()) {
            return Decision.satisfied();
        }
        var server = Names.apiserver(seen.host(), fleet.cluster());
        var cell = new Cells.Cell<>(
                id() + "@" + seen.host(), "the ConfigMap kubeadm-config", _ -> changed(server, seen, fleet));
        var changed = fleet.cells().content(cell, Content::of);
        var ops = new ArrayList<Op>();
        if (!changed.equals(Content.of(""))) {
            // kubectl keeps a cache in the home.
            var replace = List.of(
                    "env",
                    "HOME=/run/kha",
                    "kubectl",
                    "--kubeconfig=" + Kubeconfig.ADMIN,
                    "--server=" + server,
                    "--request-timeout=30s",
                    "replace",
                    "--validate=false",
                    "-f",
                    "-");
            ops.add(new Op.Exec(replace, changed, null, Duration.ofMinutes(2), Map.of()));
        }
        ops.add(new Op.Remove(DUE.read().path()));
        return Decision.change("the ConfigMap may name other members", ops);
    }

    /** Empty if nothing has to change. Has the resourceVersion that was read, so that nobody's change is overwritten. */
    private static String changed(String server, Seen seen, Fleet fleet) {
        var answer = seen.get(
                new Read.Command(Apiservers.get(Kubeconfig.ADMIN, server, PATH), Duration.ofSeconds(20), true));
        if (answer.err().contains("(NotFound)")) {
            return ""; // before 1.8 there is none
        }
        try {
            if (answer.ok()) {
                var stored = JSON.readTree(answer.out());
                var changed = stored.deepCopy();
                var wanted = KubeadmDocuments.etcdEndpoints(fleet.cluster());
                stored.path("data")
                        .properties()
                        .forEach(entry -> KubeadmSettings.withEtcdEndpoints(asText(entry.getValue()), wanted)
                                .ifPresent(text -> changed.withObject("/data").put(entry.getKey(), text)));
                return changed.equals(stored) ? "" : changed.toString();
            }
            throw ErrorCode.UNREADABLE_STATE.exception("the ConfigMap kubeadm-config cannot be read: "
                    + answer.err().strip());
        } catch (JacksonException e) {
            throw ErrorCode.UNREADABLE_STATE.exception(
                    "the ConfigMap kubeadm-config cannot be read: the answer is not JSON", e);
        }
    }
}

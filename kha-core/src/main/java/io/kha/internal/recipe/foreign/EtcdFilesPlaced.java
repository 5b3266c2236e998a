package io.kha.internal.recipe.foreign;

import io.kha.Cluster;
import io.kha.ExistingEtcd;
import io.kha.Host;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.components.Components;
import io.kha.internal.recipe.etcd.EtcdServersCheck;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.KubeadmDocuments;
import io.kha.internal.step.Cells;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/** Gives every master the files for an existing etcd: the definition's, else another master's. An apiserver restarts with changed ones. */
public final class EtcdFilesPlaced extends NamedStep implements Disruptive {
    private static final Unfinished UNFINISHED = new Unfinished("etcd-files");
    /** The suffix of files that are tried before they replace those of a running apiserver. */
    private static final String NEW = ".kha-new";

    public EtcdFilesPlaced() {
        super(StepId.EXISTING_ETCD_FILES, "the apiserver has its credentials for etcd");
    }

    static List<String> paths(Cluster cluster) {
        var etcd = cluster.etcd().existing().orElseThrow();
        return List.of(etcd.caFile(), etcd.certFile(), etcd.keyFile());
    }

    @Override
    public Set<Outage> outages(Host host, Cluster cluster, List<Op> ops) {
        return ops.contains(UNFINISHED.begin()) ? Set.of(Outage.APISERVER_RESTART) : Set.of();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<>(Roles.reads());
        reads.addAll(List.of(
                UNFINISHED.read(),
                Apiservers.MANIFEST,
                Read.file(Names.EXISTING_ETCD),
                EtcdAnswers.read(scope.cluster())));
        paths(scope.cluster()).forEach(path -> reads.addAll(List.of(Read.file(path), Read.file(path + NEW))));
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var paths = paths(cluster);
        var given = cluster.etcd().existing().orElseThrow().credentials();
        var ops = new ArrayList<Op>();
        if (!seen.file(Names.EXISTING_ETCD).exists()) {
            ops.add(NeededOps.written(Names.EXISTING_ETCD, "0644", Content.of("")));
        }
        if (given.isPresent()) {
            return given(contents(given.get()), ops, seen, fleet);
        }
        if (!paths.stream().allMatch(path -> seen.file(path).exists())) {
            var now = fleet.advisory();
            var keeper = fleet.answering(cluster.masters()).stream()
                    .map(now::seen)
                    .filter(master ->
                            paths.stream().allMatch(path -> master.file(path).isFile()))
                    .findFirst();
            if (keeper.isEmpty()) {
                return Reported.refused(
                        fleet,
                        "etcd.existing",
                        "the definition has no credentials for etcd, and no master that answers has "
                                + String.join(", ", paths),
                        Remedies.of("provide the credentials: ", Remedy.ETCD_CREDENTIALS)
                                .or("or put the files on one master"));
            }
            // A certificate comes together with its key.
            int first = seen.file(paths.get(0)).exists() ? 1 : 0;
            ops.addAll(NeededOps.removed(seen, paths.get(1), paths.get(2)));
            ops.addAll(written(
                            paths,
                            "",
                            paths.stream()
                                    .map(path -> copy(path, keeper.get().host(), fleet))
                                    .toList())
                    .subList(first, 3));
        }
        return Decision.of("files are missing", ops);
    }

    private static List<Content> contents(ExistingEtcd.Credentials given) {
        return List.of(Content.of(given.authority()), Content.of(given.certificate()), Content.of(given.key()));
    }

    private static Content copy(String path, Host keeper, Fleet fleet) {
        var cell = new Cells.Cell<>(
                "existing-etcd" + path,
                "the file that another master has",
                _ -> Objects.requireNonNull(
                        fleet.seen(keeper).get(Read.secret(path)).secret(), keeper + " has lost " + path));
        return fleet.cells().content(cell, Content::of);
    }

    private static List<Op> written(List<String> paths, String suffix, List<Content> contents) {
        return IntStream.range(0, 3)
                .<Op>mapToObj(i -> NeededOps.written(paths.get(i) + suffix, i == 2 ? "0600" : "0644", contents.get(i)))
                .toList();
    }

    /** Writes those files that differ. */
    private static List<Op> needed(String suffix, List<Content> contents, Seen seen, Cluster cluster) {
        var paths = paths(cluster);
        var all = written(paths, suffix, contents);
        return IntStream.range(0, 3)
                .filter(i -> !seen.file(paths.get(i) + suffix)
                        .sha256()
                        .equals(contents.get(i).sha256()))
                .mapToObj(all::get)
                .toList();
    }

    private static Decision given(List<Content> contents, List<Op> ops, Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var tried = paths(cluster).stream().map(path -> path + NEW).toList();
        var writes = needed("", contents, seen, cluster);
        if (!Roles.isMaster(seen)
                || (writes.isEmpty() && !seen.get(UNFINISHED.read()).exists())) {
            return Decision.of(
                    "files are missing or differ",
                    Lists.concat(ops, writes, NeededOps.removed(seen, tried.toArray(String[]::new))));
        }
        // The apiserver restarts with its former list, but the credentials can be tried only on the definition's.
        var former = EtcdServersCheck.servers(seen);
        if (!writes.isEmpty()
                && !former.isEmpty()
                && Collections.disjoint(former, KubeadmDocuments.etcdEndpoints(cluster))) {
            return Decision.refused(
                    "etcd.existing",
                    "the definition changes the etcd credentials and replaces all etcd endpoints at the same time",
                    "apply the endpoints and the credentials one after the other; if no credentials suit both, replace "
                            + String.join(", ", paths(cluster))
                            + " on every master yourself, and apply the endpoints without credentials");
        }
        ops.addAll(needed(NEW, contents, seen, cluster));
        ops.add(EtcdAnswers.await("etcd accepts the definition's credentials", cluster, NEW));
        var down = Apiservers.existing(fleet).stream()
                .filter(master ->
                        !fleet.seen(master).get(EtcdAnswers.read(cluster)).ok())
                .toList();
        ops.addAll(Components.inTurn(
                UNFINISHED,
                Lists.with(writes, Components.of(cluster).restartApiserver(seen.host())),
                seen,
                fleet,
                down::contains));
        tried.forEach(path -> ops.add(new Op.Remove(path)));
        return Decision.change(
                writes.isEmpty() ? "an earlier run did not finish" : "the definition has other credentials", ops);
    }
}

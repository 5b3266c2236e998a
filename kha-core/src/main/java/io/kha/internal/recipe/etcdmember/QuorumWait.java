package io.kha.internal.recipe.etcdmember;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.render.ScriptText;
import io.kha.internal.shell.Words;
import io.kha.internal.step.Inventory;
import io.kha.internal.util.Lists;
import java.util.List;

/** Lets a script ask the other members just before it ends one. A wait ahead of the script is too early: a host may go down in between. */
public final class QuorumWait {
    private QuorumWait() {}

    /** Gives a script {@code await_quorum} for the member in a static pod or a container of this host. Without one, the function returns at once. */
    public static HostScript in(HostScript script, Host host, Cluster cluster) {
        var given = script.using(ScriptText.of("quorum"));
        if (!(cluster.etcd().isStacked() || Runtimes.runsEtcd(cluster))
                || !cluster.etcdMembers().contains(host)) {
            return given;
        }
        var etcdctl = Etcdctl.of(cluster, Inventory.EMPTY).authenticated();
        return given.using("own_member=" + Words.quote(List.of(Etcdctl.url(EtcdMember.loopback(host), cluster))) + "\n")
                .defining("etcd_ctl", etcdctl)
                .defining("etcd_health", EtcdHealth.of(Lists.with(etcdctl, "endpoint", "health")));
    }
}

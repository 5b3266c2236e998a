package io.kha.internal.recipe.etcdmember;

import io.kha.Cluster;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.shell.Words;
import java.util.List;

/** Instructions for operators: the commands for repairs that kha does not do. */
public record EtcdInstructions(EtcdMember member) {

    /** What to do about a database that has reached its quota. */
    public static final String FULL =
            "apply a plan, which compacts etcd, defragments one member at a time, and disarms the alarm. If the data is still too large, the apply suggests a larger quota";

    /** Has kha replace this member by an empty one, which gets its data from the others. */
    public String replacement() {
        if (member.cluster().etcd().isStacked()) {
            return "on " + member.host() + " run `"
                    + Release.of(member.cluster()).reset() + "; rm -rf "
                    + Words.quote(List.of(member.data())) + " " + Notes.ETCD_FORMED
                    + "`, and apply a plan: the master joins again";
        }
        return "on " + member.host() + " run `" + member.stopping() + "; rm -rf " + member.data() + " "
                + EtcdUnit.ENVIRONMENT + " " + Notes.ETCD_FORMED
                + "`, and apply a plan: the member joins again";
    }

    /** What to do about members that the definition does not have. */
    public static String strangers(Cluster cluster) {
        return "add them to the definition; or name them in " + Remedy.LEAVING.in(cluster)
                + ", and apply that before other changes of etcd";
    }

    /** What to do about a host that the definition keeps, but without a role that it has in the cluster. */
    public static String otherRole(Cluster cluster) {
        return "keep the role, because a host cannot give up only one of its roles; or first apply a definition that has the host only in "
                + Remedy.LEAVING.in(cluster) + ", and then add it again";
    }
}

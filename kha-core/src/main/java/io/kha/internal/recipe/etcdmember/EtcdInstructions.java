package io.kha.internal.recipe.etcdmember;

import io.kha.internal.recipe.base.EtcdFolder;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.shell.Words;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Instructions for operators: the commands for repairs that kha does not do. */
public record EtcdInstructions(EtcdMember member) {

    /** What to do about a database that has reached its quota. */
    public static final Remedies FULL = Remedy.APPLY.as(
            "apply a plan, which compacts etcd, defragments one member at a time, and disarms the alarm. If the data is still too large, the apply suggests a larger quota");

    /** Has kha replace this member by an empty one, which gets its data from the others. */
    public Remedies replacement() {
        boolean stacked = member.cluster().etcd().isStacked();
        var wipe = stacked
                ? Release.of(member.cluster()).reset() + " && rm -rf " + Words.quote(List.of(member.data()))
                : EtcdFolder.wiping(member.cluster()) + " " + EtcdUnit.ENVIRONMENT;
        return Remedies.of(
                "on " + member.host() + " run ",
                Remedies.command(member.host(), wipe + " " + Notes.ETCD_FORMED),
                Remedy.APPLY.as(", and apply a plan: the " + (stacked ? "master" : "member") + " joins again"));
    }

    /** What to do about members that the definition does not have. */
    public static Remedies strangers(Map<String, String> addresses) {
        return Remedies.of("add them to the definition")
                .or(
                        "or name them in ",
                        Remedy.LEAVING.on(addresses),
                        Remedy.APPLY.as(", and apply that before other changes of etcd"));
    }

    /** For hosts as {@link Remedy#on} takes them. */
    public static Remedies addOrLeave(Object hosts) {
        return Remedies.of("add them to the definition").orAfter(", ", "or name them in ", Remedy.LEAVING.on(hosts));
    }

    /** What to do about hosts that the definition keeps, but without a role that they have in the cluster. */
    public static Remedies otherRole(Collection<?> hosts) {
        return Remedies.of("keep the role, because a host cannot give up only one of its roles")
                .or(
                        "or first apply a definition that has the host only in ",
                        Remedy.LEAVING.on(hosts),
                        Remedy.APPLY.as(""),
                        Remedies.manual(", and then add it again"));
    }
}

package io.kha.internal.recipe;

import io.kha.internal.model.Release;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.shell.Words;
import java.util.List;

/** Instructions for operators: the commands for repairs that kha does not do. */
record EtcdInstructions(EtcdMember member) {

    /** What to do about members that the definition does not have. */
    static final String STRANGERS =
            "add them to the definition; or name them in .leaving(..), and apply that before other changes of etcd";

    private String etcdctl(String... arguments) {
        return String.join(" ", member.local(arguments));
    }

    /** Has kha replace this member by an empty one, which gets its data from the others. */
    String replacement() {
        if (member.cluster().etcd().isStacked()) {
            return "on " + member.host() + " run `"
                    + Release.of(member.cluster()).reset() + "; rm -rf " + Words.quote(List.of(member.data())) + " "
                    + EtcdFormed.MARK + "`, and apply a plan: the master joins anew";
        }
        return "on " + member.host() + " run `" + member.stopping() + "; rm -rf " + member.data() + " "
                + EtcdUnit.ENVIRONMENT + " " + EtcdFormed.MARK + "`, and apply a plan: the member joins anew";
    }

    /** Frees space in a database that has reached its quota. */
    String room(String revision) {
        return "on " + member.host() + " run `" + etcdctl("compact", revision) + "`, `"
                + etcdctl("defrag", "--cluster", "--command-timeout=5m") + "`, then `"
                + etcdctl("alarm", "disarm")
                + "`; if that does not free enough, first apply a larger quota, at most 8 GiB:"
                + " .etcd(Etcd.external(e -> e.extraArgs(Map.of(\"quota-backend-bytes\", \"8589934592\"))))";
    }
}

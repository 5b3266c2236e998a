package io.kha.internal.recipe.state;

import io.kha.internal.adoption.Neighbours;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Keeps kubeadm's kubeconfigs working for others' static pods, such as kube-vip. Steps read {@link Neighbours#READ}. */
public record MountedKubeconfigs(Seen seen, Fleet fleet) {
    /** For {@link #keepsSuperAdmin}. */
    public static final Read.File ADOPTED = Read.file(Notes.OWN_SUPER_ADMIN);

    private Neighbours neighbours() {
        return Neighbours.of(fleet.advisory().seen(seen.host()));
    }

    /** Whether it was adopted or is mounted. True also if the host does not tell, which must not block its repair. */
    public boolean keepsSuperAdmin() {
        return Known.asked(() -> seen.get(ADOPTED).exists()
                        || !neighbours().withSuperAdmin().isEmpty())
                .orElse(true);
    }

    /** Only {@code kubeadm init} writes super-admin.conf, and only until then does admin.conf lack its rights. */
    public List<Op> provided() {
        var pods = Known.asked(() -> neighbours().mounting(Neighbours.SUPER_ADMIN));
        return pods.orElse(List.of()).isEmpty() || seen.get(Roles.SUPER_ADMIN).isFile()
                ? List.of()
                : List.of(HostScript.of("super-admin", Neighbours.SUPER_ADMIN)
                        .attached(Duration.ofMinutes(1), Map.of(Roles.SUPER_ADMIN, Roles.WRITTEN)));
    }

    /** Restarts the pods after their kubeconfig has changed. {@code atOnce} does not wait for them. */
    public List<Op> reread(boolean atOnce) {
        var pods = neighbours().withKubeconfig();
        return pods.isEmpty()
                ? List.of()
                : List.of(HostScript.of("kubeconfig-users")
                        .with(pods)
                        .using(atOnce ? "at_once=yes\n" : "")
                        .detached(Duration.ofMinutes(6), Map.of()));
    }
}

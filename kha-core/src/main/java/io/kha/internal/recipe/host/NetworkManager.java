package io.kha.internal.recipe.host;

import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.render.Keepalived;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps NetworkManager away from the pods' links and from the VIP. NetworkManager removes the VIP when a connection goes down and up, and
 * keepalived does not notice (acassen/keepalived#2564), so keepalived starts anew then.
 */
public final class NetworkManager extends NamedStep {
    private static final String UNIT = "NetworkManager.service";

    /** Its routes cut pods off in clouds. */
    private static final List<String> CLOUD = List.of("nm-cloud-setup.timer", "nm-cloud-setup.service");

    private static final String UNMANAGED = """
            # Written by kha. The links of pods belong to their network's plugin.
            [keyfile]
            unmanaged-devices+=interface-name:cni*;interface-name:veth*;interface-name:flannel*;interface-name:cali*;interface-name:tunl*;interface-name:vxlan*.calico;interface-name:*.cali;interface-name:cilium*;interface-name:lxc*;interface-name:kube-bridge;interface-name:kube-dummy-if
            """;

    private static final String KEEPALIVED_AGAIN = """
            #!/bin/sh
            # Written by kha. The VIP's link has lost it when it comes up again, and keepalived sets the VIP when it starts.
            case $2 in up | reapply) ;; *) exit 0 ;; esac
            ! grep -q "^ *interface $1\\$" %s || exec systemctl --no-block try-restart %s
            """.formatted(Keepalived.CONFIG, Keepalived.UNIT);

    public NetworkManager() {
        super(StepId.HOST_NETWORK_MANAGER, "NetworkManager ignores the pod network's interfaces and the VIP");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<Read<?>>(List.of(
                new Read.Unit(UNIT),
                Read.text(Names.NETWORK_MANAGER),
                Read.text(Notes.NETWORK_MANAGER),
                Read.text(Names.NETWORK_MANAGER_HOOK)));
        CLOUD.forEach(name -> reads.add(new Read.Unit(name)));
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (!seen.unit(UNIT).isActive()) {
            return Decision.satisfied();
        }
        var ops = new ArrayList<Op>(NeededOps.text(seen, Names.NETWORK_MANAGER, UNMANAGED));
        var read = NeededOps.text(
                seen, Notes.NETWORK_MANAGER, Content.of(UNMANAGED).sha256() + "\n");
        if (!ops.isEmpty() || !read.isEmpty()) { // a restart would bring up all links anew, the VIP's too
            ops.add(NeededOps.reloaded(UNIT));
            ops.addAll(read);
        }
        if (fleet.cluster().masters().contains(seen.host())
                && fleet.cluster().endpoint().vip().isPresent()) {
            ops.addAll(NeededOps.file(seen, Names.NETWORK_MANAGER_HOOK, "0755", Content.of(KEEPALIVED_AGAIN)));
        }
        CLOUD.forEach(name -> ops.addAll(NeededOps.off(seen, name)));
        return Decision.of("NetworkManager would change the pod network's interfaces or remove the VIP", ops);
    }
}

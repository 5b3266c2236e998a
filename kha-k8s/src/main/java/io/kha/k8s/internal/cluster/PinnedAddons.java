package io.kha.k8s.internal.cluster;

import io.kha.Host;
import io.kha.internal.objects.AddressUser;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;

/** {@code network/addresses}: the network plugin and the cluster's DNS do not depend on the addresses of some of the masters. */
final class PinnedAddons extends ApiCheck {
    PinnedAddons() {
        super("network/addresses", cluster -> cluster.masters().size() > 1, AddressUser.PATHS.toArray(String[]::new));
    }

    @Override
    void find(Seen api, Fleet fleet, Findings findings) {
        var cluster = fleet.cluster();
        for (var user : AddressUser.essential(api)) {
            user.masters(cluster.masters(), cluster.endpoint().address())
                    .filter(named -> !user.isKubeProxy()) // it has a check of its own
                    .filter(named -> 2 * named.size() <= cluster.masters().size())
                    .map(named -> Lists.few(named.stream().map(Host::name).toList()))
                    .ifPresent(names -> findings.warning(
                            "",
                            "the " + user + " has the address of " + names + ", and fails on all nodes without it",
                            "in its environment, arguments or ConfigMap, replace that address with the endpoint "
                                    + cluster.endpoint().hostPort()));
        }
    }
}

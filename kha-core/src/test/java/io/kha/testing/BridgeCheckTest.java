package io.kha.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/** verify misses routes that something on a host has dropped. */
class BridgeCheckTest {
    private final Lab lab = new Lab();

    private List<String> findings() {
        return lab.findings("network/routes");
    }

    @Test
    void routes_that_are_gone_are_named_and_applying_sets_them_again() {
        assertEquals(List.of(), findings(), "nobody has a share yet");
        lab.apply().orThrow();
        assertEquals(List.of(), findings());
        lab.fleet.host("ip-10-0-0-2").parts().routes.clear();
        var found = findings();
        assertEquals(1, found.size(), found::toString);
        assertTrue(
                found.getFirst()
                        .startsWith(
                                "ERROR network/routes ip-10-0-0-2: the host has no route to the pods of [ip-10-0-0-1, ip-10-0-0-3,"),
                found::toString);
        lab.apply().orThrow();
        assertEquals(List.of(), findings());
    }

    @Test
    void a_unit_that_would_not_bring_routes_back_is_named() {
        var built = Lab.built();
        built.fleet.host("ip-10-0-0-2").stop("kha-pod-routes.service");
        var found = built.findings("network/routes").toString();
        assertTrue(found.startsWith("[WARNING network/routes ip-10-0-0-2: kha-pod-routes.service does not run"), found);
    }

    @Test
    void where_the_command_is_missing_nobody_knows_which_routes_there_are() {
        lab.apply().orThrow();
        lab.fleet.host("ip-10-0-0-2").delete("/usr/bin/ip");
        assertEquals(
                List.of(
                        "ERROR network/routes ip-10-0-0-2: the host's routes are unknown, because `ip -4 route show proto"
                                + " 107` failed with exit status 127 (ip: not found): install iproute2 on the host, then verify again"),
                findings());
    }
}

package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The routes of the bridge network come back by themselves when systemd-networkd has removed them. */
@Tag("lab")
class LostRoutesTest extends OnTheLab {
    private static final Duration SOON = Duration.ofSeconds(20);
    private static final String UNIT = "kha-pod-routes.service";

    private final String worker = cluster.workers().getFirst().name();

    @BeforeAll
    void start() {
        built();
    }

    /** A restart of networkd has the same effect on machines, but not on the lab's hosts, which have no udev. */
    @Test
    void afterALostCarrier() {
        var before = routes();
        assertFalse(before.isBlank());
        script.ssh(worker, "systemctl kill -s STOP " + UNIT); // so that the loss can be seen
        try {
            script.cut(worker);
            pause(Duration.ofSeconds(4)); // networkd may ignore a shorter loss
            script.heal(worker);
            eventually("the routes are lost", SOON, this::routes);
        } finally {
            script.ssh(worker, "systemctl kill -s CONT " + UNIT);
        }
        eventually("the routes are back", SOON, () -> routes().equals(before) ? "" : "only: " + routes());
        clean("healthy", Duration.ofMinutes(2));
    }

    @Test
    void aUnitThatRanOnlyOnceIsReplaced() {
        script.ssh(worker, """
                cd /etc/systemd/system && rm -r %1$s.d /run/kha/units/%1$s &&
                sed -i -e 's/ --keep//' -e 's/^Restart=.*/Type=oneshot/' -e 's/^RestartSec=.*/RemainAfterExit=yes/' %1$s &&
                systemctl daemon-reload && systemctl restart %1$s""".formatted(UNIT));
        become(cluster);
        assertEquals(
                "running",
                script.ssh(worker, "systemctl show --value -p SubState " + UNIT).strip());
    }

    private String routes() {
        return script.ssh(worker, "ip route show proto 107").strip();
    }
}

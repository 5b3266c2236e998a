package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Host;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * Three masters, whose VIP is held by a program that is not kha's, are adopted and rebooted. Then the holder loses power and is replaced,
 * and the next holder loses power too. On a lab of four masters.
 */
abstract class ProvidedEndpoint extends MadeByTheGuides {
    private static final String PROCESSES =
            "ps -eo pid,comm --sort start_time | grep -E ' (kube-|kubelet|etcd(.real)?$|containerd$|coredns|haproxy|keepalived)'";

    private final List<String> three = masters().subList(0, 3);
    private final Path dead = home.resolve("dead");
    private final String provider;
    private final String server;

    ProvidedEndpoint(String provider, int port) {
        this.provider = provider;
        this.server = vip + ":" + port;
    }

    @Test
    @Order(1)
    void isMadeByHand() throws Exception {
        make(provider);
        awaitProviders();
        awaitPods(server, 20);
    }

    @Test
    @Order(2)
    void isAdopted() throws Exception {
        adopt();
    }

    @Test
    @Order(3)
    void theFirstApplyRestartsNothing() throws Exception {
        var before = processes();
        applyWithoutLosses();
        expectNothingLeft(defined());
        expectEqual(before, processes(), "the same processes run");
    }

    @Test
    @Order(4)
    void allAreRebooted() {
        script.reboot(three.toArray(String[]::new));
        await("the endpoint answers", server, "get --raw /readyz", "ok");
        awaitProviders();
        expectEqual(OptionalInt.of(1), healthy(defined()).failuresTolerated(), "it can take a failure");
    }

    @Test
    @Order(5)
    void theHolderLosesPower() throws Exception {
        if (!Files.exists(dead)) {
            Files.writeString(dead, holderAmong(three));
        }
        cutPower(Files.readString(dead), server);
    }

    @Test
    @Order(6)
    void itIsReplaced() throws Exception {
        var said = replace(Files.readString(dead), server);
        expect(
                warns(said, spare.name(), "will not provide", provider),
                "the plan warns that the new master will be without " + provider);
    }

    @Test
    @Order(7)
    void theStatedToleranceIsTrue() {
        expectEqual(OptionalInt.of(1), healthy(defined()).failuresTolerated(), "two providers can take a failure");
        expectNothingLeft(defined());
        cutPower(holderAmong(defined().masters().stream().map(Host::name).toList()), server);
        var report = kha.verify(defined());
        System.out.println(report);
        expectEqual(OptionalInt.of(0), report.health().orElseThrow().failuresTolerated(), "then it can take none");
    }

    private void awaitProviders() {
        var missing = "pgrep -x " + provider + " >/dev/null || echo it does not run";
        for (var master : three) {
            eventually(provider + " runs on " + master, Duration.ofMinutes(2), () -> script.ssh(master, missing));
        }
    }

    /** keepalived's checks are short-lived copies of it, so only the oldest process of each name counts. */
    private List<String> processes() {
        return three.stream()
                .map(master -> script.ssh(master, PROCESSES + " | awk '!seen[$2]++'"))
                .toList();
    }

    private String holderAmong(List<String> masters) {
        var holders = holders(masters);
        assertEquals(1, holders.size(), () -> "the VIP is on " + holders);
        return holders.getFirst();
    }
}

package io.kha.internal.recipe.etcdmember;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Programs;
import io.kha.internal.step.Fleet;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.CommandAnswer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EtcdVersionsTest {
    private static final Cluster CLUSTER = Cluster.of(
            "prod",
            c -> c.kubernetes("1.36.2")
                    .masters("10.0.0.1")
                    .network(Cni.flannel("10.244.0.0/16"))
                    .programs(Programs.present()));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            running 3.5.30   | new 3.5.24     | ''
            running 3.5.30   | new 3.5.9      | use etcd 3.5.24 or later
            running 3.5.32   | new 3.6.0-rc.1 | ''
            running 3.5.31   | new 3.6.5      | apply etcd 3.5.32 first
            container 3.5.4  | new 3.6.5      | apply etcd 3.5.32 first
            running 3.6.10   | new 3.7.0      | apply etcd 3.6.11 first
            running 3.4.13   | new 3.5.36     | ''
            running 3.5.36   | new 3.7.0      | use etcd 3.5 or 3.6
            running 3.5.36   | new 4.5.0      | use etcd 3.5 or 3.6
            running 3.6.5    | new 3.5.36     | use etcd 3.6 or 3.7
            container 3.6.5  | new 3.5.36     | use etcd 3.6 or 3.7
            stopped 3.6.5    | new 3.5.36     | ''
            stopped 3.7.0    | new 3.5.36     | use etcd 3.7 or 3.8
            running 3.5.36   | ''             | run /usr/local/bin/etcd.new with --version on the host, and fix the error that it prints
            ''               | new 3.5.36     | run the installed etcd with --version on the host, and fix the error that it prints
            """)
    void decides(String old, String next, String remedy) {
        var fleet = mock(Fleet.class);
        when(fleet.cluster()).thenReturn(CLUSTER);
        var seen = mock(Seen.class);
        when(seen.host()).thenReturn(CLUSTER.masters().getFirst());
        when(seen.get(any())).thenReturn(new CommandAnswer(0, old + "\n" + next + "\n", ""));
        var refusal = EtcdVersions.refusal(seen, fleet, "/usr/local/bin/etcd.new", true);
        assertEquals(
                remedy,
                refusal.map(each -> ((Decision.Refused) each).why().remedy()).orElse(""));
    }
}

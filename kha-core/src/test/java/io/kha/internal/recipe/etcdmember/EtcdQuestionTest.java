package io.kha.internal.recipe.etcdmember;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Etcd;
import io.kha.Programs;
import io.kha.internal.render.Tool;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EtcdQuestionTest {
    /** The real etcd of this machine. A refused election-timeout passes beside {@code --version}. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            election-timeout    | 2500 | ''
            quota-backend-byte  | 1    | flag provided but not defined: -quota-backend-byte
            quota-backend-bytes | 4Gi  | invalid value "4Gi" for flag -quota-backend-bytes
            election-timeout    | 100  | --election-timeout[100ms] should be at least as 5 times
            """)
    void aRealEtcdAnswers(String flag, String value, String complaint) {
        Tool.of("etcd");
        var cluster = Cluster.of(
                "prod",
                c -> c.kubernetes("1.36.2")
                        .masters("10.0.0.1")
                        .etcd(Etcd.external().extraArgs(Map.of(flag, value, "log-level", "error")))
                        .network(Cni.flannel("10.244.0.0/16"))
                        .programs(Programs.present()));
        var argv = EtcdQuestion.ofProgram(cluster, List.of("etcd")).read().argv();
        var said = Tool.of("env").accepts(argv.toArray(String[]::new));
        var found = EtcdQuestion.complaint(said);
        assertTrue(
                complaint.isEmpty()
                        ? found.isEmpty() && said.contains("data dir")
                        : found.orElse("").startsWith(complaint),
                said);
    }

    /** From 3.5 on, etcd logs JSON, or a line that ends in JSON. */
    @Test
    void anyComplaintComesOutOfTheLogAsItWentIn() {
        var random = new Random(1);
        for (int i = 0; i < 200; i++) {
            var complaint = new StringBuilder("cannot set ");
            random.ints(random.nextInt(30), 0, 10).forEach(at -> complaint.append("a-= \"{}:,.".charAt(at)));
            var quoted = '"' + complaint.toString().replace("\"", "\\\"") + '"';
            var line = random.nextBoolean()
                    ? "{\"level\":\"warn\",\"msg\":\"failed to verify flags\",\"error\":" + quoted + ",\"a\":\"b\"}"
                    : "warn\tetcdmain/etcd.go:66\tfailed to verify flags\t{\"error\": " + quoted + "}";
            assertEquals(Optional.of(complaint.toString()), EtcdQuestion.complaint("{\"msg\":\"Running: \"}\n" + line));
        }
    }
}

package io.kha.internal.recipe.etcdmember;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.transport.CommandAnswer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A full database is no lost quorum; and what is wrong with a member is said without what gRPC wraps around it. */
class EtcdHealthTest {
    private static final String URL = "https://127.0.0.1:2379";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {"level":"warn","error":"rpc error: code = DeadlineExceeded desc = latest balancer error: connection error: desc = \\"transport: Error while dialing: dial tcp 127.0.0.1:2379: connect: connection refused\\""} | transport: Error while dialing: dial tcp 127.0.0.1:2379: connect: connection refused
        {"level":"warn","error":"context deadline exceeded"} | context deadline exceeded
        {"level":"warn"} | {"level":"warn"}
        127.0.0.1:2379 is unhealthy: failed to connect | 127.0.0.1:2379 is unhealthy: failed to connect
        `` | no answer
        """)
    void cause(String said, String cause) {
        assertEquals(cause, EtcdHealth.cause(new CommandAnswer(1, "", said)));
    }

    /** As etcdctl 3.6 begins, where ETCDCTL_API is set. */
    @Test
    void aWarningOfTheVariableIsNotShown() throws Exception {
        var warning =
                "{\"level\":\"warn\",\"caller\":\"flags/flag.go:94\",\"msg\":\"unrecognized environment variable\","
                        + "\"environment-variable\":\"ETCDCTL_API=3\"}\n";
        var unhealthy = URL + " is unhealthy: failed to commit proposal: context deadline exceeded\n";
        assertEquals(new CommandAnswer(1, "", unhealthy), run(warning + unhealthy, 1));
    }

    /** What etcdctl 3.5 says. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Active Alarm(s): NOSPACE                    |                            | true
        Active Alarm(s): NOSPACE NOSPACE            | Active Alarm(s): NOSPACE   | true
        Active Alarm(s): NOSPACE CORRUPT            |                            | false
        Active Alarm(s): CORRUPT                    |                            | false
        Active Alarm(s): NOSPACE                    | context deadline exceeded  | false
        context deadline exceeded                   |                            | false
        """)
    void aFullDatabaseIsNoLostQuorum(String one, String other, boolean ok) throws Exception {
        var said = URL + " is unhealthy: failed to commit proposal: " + one + " \n"
                + (other == null
                        ? ""
                        : "https://10.0.0.2:2379 is unhealthy: failed to commit proposal: " + other + " \n")
                + "Error: unhealthy cluster\n";
        assertEquals(ok ? 0 : 1, exit(said, 1));
    }

    @Test
    void anyOtherAnswerStaysAsItIs() throws Exception {
        assertEquals(0, exit(URL + " is healthy: successfully committed proposal: took = 9ms", 0));
        assertEquals(128, exit("Error: open /etc/kubernetes/pki/etcd/server.crt: no such file or directory", 128));
    }

    private int exit(String said, int exit) throws IOException, InterruptedException {
        return run(said, exit).exit();
    }

    private CommandAnswer run(String said, int exit) throws IOException, InterruptedException {
        var program = folder.resolve("etcdctl");
        Files.writeString(folder.resolve("said"), said, StandardCharsets.UTF_8);
        Files.writeString(program, "#!/bin/sh\ncat '" + folder + "/said' >&2\nexit " + exit + "\n");
        var argv = EtcdHealth.of(List.of("sh", program.toString()));
        var process = new ProcessBuilder(argv).redirectErrorStream(true).start();
        var out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new CommandAnswer(process.waitFor(), "", out);
    }
}

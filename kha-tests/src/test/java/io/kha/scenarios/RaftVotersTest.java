package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.transport.CommandAnswer;
import io.kha.transport.Read;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** A member of etcd 3.6 whose raft has lost a change of members. */
class RaftVotersTest extends WithSnapshots {
    private String findings(String voters) {
        return findings(0, voters);
    }

    private String findings(int exit, String voters) {
        try (var altered = AlteredAnswers.kha(
                fleet,
                (_, read, answer) ->
                        read instanceof Read.Command command && command.argv().contains("etcd-voters")
                                ? new CommandAnswer(exit, voters, "")
                                : answer)) {
            return altered.verify(cluster).findings().toString();
        }
    }

    @Test
    void verifyComparesTheVotersWithTheMemberList() throws IOException {
        build("stacked");
        assertEquals(findings(""), findings("raft b\nraft a\nlisted a\nlisted b\n"));
        says("has the voters [a], but its member list has [a, b]", findings("raft a\nlisted a\nlisted b\n"));
        says("has the voters [a, b], but its member list has [a]", findings("raft a\nraft b\nlisted a\n"));
        says("cannot be read, so the voting etcd members that it lists were not checked", findings(3, "raft a\n"));
    }
}

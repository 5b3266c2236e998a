package io.kha.internal.render;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The search for remains of the API v2, in the files of a real etcd 3.4 or 3.5. */
class EtcdV2RunTest {
    @Test
    void findsRequestsAndKeysInTheLogAndInSnapshots(@TempDir Path folder) throws IOException {
        List.of("ip", "etcd", "etcdctl").forEach(Tool::of);
        Files.writeString(folder.resolve("etcd-v2"), Templates.text("etcd-v2"));
        assertEquals("""
                v3 only: requests
                a v2 key: requests keys
                its snapshot: snapshot 3.x.0 keys
                restored:
                """, new Namespace().run(folder, "cd " + folder + "\n" + """
                ip link set lo up
                export ETCDCTL_API=3
                start() { etcd --data-dir data --enable-v2 --heartbeat-interval 10 --election-timeout 50 "$@" >>log 2>&1 & running=$!; for _ in $(seq 300); do etcdctl put /1/key /1/value >/dev/null 2>&1 && return; sleep 0.1; done; cat log; false; }
                stop() { kill $running; wait $running || true; }
                tell() { echo "$1:" $(sh etcd-v2 "$2/member" | sed 's/3\\.[45]\\.0/3.x.0/'); }
                start; tell 'v3 only' data
                ETCDCTL_API=2 etcdctl set /coreos.com/network/config {} >>log; tell 'a v2 key' data
                stop; start --snapshot-count 1; etcdctl snapshot save saved >>log 2>&1; stop
                rm data/member/wal/*.wal; tell 'its snapshot' data
                etcdctl snapshot restore saved --data-dir restored >>log 2>&1; tell restored restored
                """));
    }
}

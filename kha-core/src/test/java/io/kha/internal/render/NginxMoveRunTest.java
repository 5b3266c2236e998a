package io.kha.internal.render;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Cluster;
import io.kha.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real nginx goes from a node's proxy to a VIP on the same port and back, without a restart. */
class NginxMoveRunTest {
    @TempDir
    Path folder;

    @Test
    void noRequestFails() throws IOException {
        Tool.of("ip");
        Tool.of("nginx");
        var namespace = new Namespace();
        var vip = Samples.cluster("1.36.2").with(c -> c.masters(Samples.M1));
        var proxy = vip.with(c -> c.endpoint(Endpoint.nodeProxy()));
        var first = config(proxy, "");
        var behindVip = config(vip, "");
        var stages = List.of(first, config(vip, first), behindVip, config(proxy, behindVip), first);
        for (int i = 0; i < stages.size(); i++) {
            var text = stages.get(i)
                    .replace(ReadyApiservers.FOLDER, folder.toString())
                    .replace("stream {", "user root;\nstream {\nserver { listen 10.0.0.11:6443; return \"api\\n\"; }");
            Files.writeString(folder.resolve(i + ".conf"), text);
        }
        Files.writeString(folder.resolve("ready.conf"), ReadyApiservers.all(vip, vip.masters()));
        Files.writeString(folder.resolve("all.conf"), NginxConfig.all(vip.masters(), vip));
        // The digest of a reload counts only because nginx has wiped the one in its environment.
        assertEquals(
                "1 api api\n2 api api\n3 api api\n4 api none\nfailed 0, digests 0\n",
                namespace.run(folder, """
                cd %s
                mount -t tmpfs none /run
                ip link set lo up
                ip addr add 10.0.0.11/32 dev lo
                ip addr add 10.0.0.10/32 dev lo
                ask() { local said; read -r -t 5 said <"/dev/tcp/$1/8443" && echo "$said" || echo none; } 2>/dev/null
                cp 0.conf nginx.conf
                KHA_CONFIG=a nginx -c "$PWD/nginx.conf" >log 2>&1
                until [ -s /run/kha-nginx.pid ] && before=$(pgrep -P "$(</run/kha-nginx.pid)"); do sleep 0.1; done
                master=$(</run/kha-nginx.pid)
                until [ -e end ]; do ask 127.0.0.1; sleep 0.01; done >answers &
                for stage in 1 2 3 4; do
                    before=$(pgrep -P "$master")
                    cp $stage.conf nginx.conf
                    kill -HUP "$master"
                    for turn in {1..100}; do ! pgrep -P "$master" | grep -qxF "$before" || { sleep 0.1; continue; }; break; done
                    echo $stage "$(ask 127.0.0.1)" "$(ask 10.0.0.10)"
                done
                touch end
                wait $!
                echo "failed $(grep -cv api answers), digests $(grep -acz KHA_CONFIG "/proc/$master/environ")"
                kill "$master"
                """.formatted(folder)));
    }

    private static String config(Cluster cluster, String present) {
        return NginxConfig.packaged(cluster, cluster.masters(), NginxConfig.DEBIAN_MODULE, present);
    }
}

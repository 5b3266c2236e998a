package io.kha.internal.render;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.fixtures.TakesTurns;
import io.kha.internal.recipe.base.HostScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts that take snapshots, with the machine's etcd. */
class SnapshotRunTest {
    private static final String THREE = """
        ip link set lo up
        for i in 1 2 3; do
          etcd --name m$i --data-dir m$i --listen-peer-urls http://127.0.0.1:238$i --initial-advertise-peer-urls http://127.0.0.1:238$i \\
            --listen-client-urls http://127.0.0.1:237$i --advertise-client-urls http://127.0.0.1:237$i --backend-batch-interval 1h \\
            --initial-cluster m1=http://127.0.0.1:2381,m2=http://127.0.0.1:2382,m3=http://127.0.0.1:2383 >log$i 2>&1 &
          pid[i]=$!
          disown
        done
        put() { timeout 60 sh -c "until etcdctl --endpoints=127.0.0.1:2371 put /registry/minions/$1 v; do sleep 0.1; done" >/dev/null 2>&1; }
        put first
        """;

    @TempDir
    Path folder;

    private String run(String script, String functions, String lines) throws IOException {
        List.of("ip", "etcd", "etcdctl").forEach(Tool::of);
        Files.writeString(folder.resolve("etcd-log"), Templates.text("etcd-log"));
        Files.writeString(
                folder.resolve("run"),
                ScriptCase.assembled(
                        HostScript.of(script).using(Templates.text("scripts/snapshots.sh") + functions + "\n")));
        return new Namespace().run(folder, "cd " + folder + "\n" + THREE + lines);
    }

    /** The second member dies first, so the third is part of the quorum that confirms the last write. */
    @Tag("slow")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @TakesTurns
    void theLastConfirmedWriteComesFromTheLog(boolean powerCut) throws IOException {
        assertEquals(
                "not known as committed\nunchanged\nfirst\nlast\n",
                run(
                        "snapshot-replay",
                        "log_end() { sh " + folder + "/etcd-log \"$@\"; }",
                        "cut=" + powerCut + "\n" + """
            kill -KILL ${pid[2]}
            put last
            kill -KILL ${pid[1]}
            if $cut; then kill -KILL ${pid[3]}; else kill -STOP ${pid[3]}; fi
            read -r _ index _ commit offset _ file < <(sh etcd-log m3/member)
            [ $commit -ge $index ] || echo not known as committed
            # The first bytes of a record of 2048, whose other sectors have not reached the disk.
            ! $cut || printf '\\0\\10\\0\\0\\0\\0\\0\\0\\10\\2\\20\\5\\32\\371\\17\\10\\0\\20\\2\\30\\177' | dd of=m3/member/wal/$file bs=1 seek=$offset conv=notrunc status=none
            find m3 -type f -exec cksum {} + >sums
            bash run snapshot-replay $PWD/snapshot-1 $PWD/m3 /registry unshare --net env >said 2>&1 || cat said
            find m3 -type f -exec cksum {} + | cmp - sums && echo unchanged
            cat snapshot-1/nodes
            """));
    }

    @Tag("slow")
    @Test
    void aSnapshotIsKeptWithoutAQuorum_andDamagedDataLeavesAMark() throws IOException {
        var replay = HostScript.of(
                        "snapshot-replay",
                        folder + "/snapshot-0",
                        folder + "/m1",
                        "/registry",
                        "unshare",
                        "--net",
                        "env")
                .defining("log_end", List.of("sh", folder + "/etcd-log"));
        var functions =
                HostScript.of("snapshot-rescue").calling("replay", replay).functions();
        assertEquals("first\nsecret\nrefused\nrestore-1\nrestore-2.failed\n", run("snapshot-rescue", functions, """
            kill -KILL ${pid[@]}
            echo secret >key
            keep() { bash run snapshot-rescue $PWD/kept $1 $PWD/snapshot-0 {} $PWD/key >said 2>&1; }
            keep restore-1 || cat said
            cat kept/*/nodes kept/*/keys$PWD/key
            echo damaged >m1/member/snap/db
            keep restore-2 || echo refused
            ls -A kept | cut -d- -f2-
            """));
    }

    @Test
    void everyMembersLogTellsItsEtcd() throws IOException {
        assertEquals("same\nsame\nsame\n", run("snapshot-replay", "", """
            id=$(etcdctl --endpoints=127.0.0.1:2371 endpoint status -w fields | sed -n 's/^"ClusterID" : //p')
            for i in 1 2 3; do
              until [ -d m$i/member/wal ]; do sleep 0.1; done
              told=$(sh etcd-log m$i/member | sed -n 2p)
              if [[ -n $id && ${told%?????} = "${id%?????}" ]]; then echo same; else echo "$told is not $id"; fi
            done
            """));
    }

    @Test
    void aKeptSnapshotIsCheckedBeforeOldOnesGo() throws IOException {
        var damaging = "etcdctl() { command etcdctl \"$@\" || return; [ ! -e " + folder
                + "/damage ] || [ \"$2\" != snapshot ] || printf x | dd \"of=$4\" conv=notrunc status=none; }";
        assertEquals("""
            the snapshot does not match etcd's checksum
            etcd returned no complete snapshot, so nothing was changed. If etcd is damaged, start the restore again: for the next hour, it continues without a snapshot
            T-restore-1.failed
            old
            T-restore-1
            700
            first
            secret
            """, run("snapshot-keep", damaging, """
            mkdir -p kept/old
            echo secret >key
            keep() {
              bash run snapshot-keep $PWD/kept restore-1 /registry {} old true 'http://127.0.0.1:2371' $PWD/key >said 2>&1 || tail -n 2 said
              ls -A kept | sed 's/^[0-9]*T[0-9]*Z/T/'
            }
            touch damage
            keep
            rm damage
            keep
            stat -c %a kept
            cat kept/*/nodes kept/*/keys$PWD/key
            """));
    }
}

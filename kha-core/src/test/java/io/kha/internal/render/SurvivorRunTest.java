package io.kha.internal.render;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.fixtures.TakesTurns;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.etcdmember.EtcdLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three members of the etcd on the PATH die, and the third gives a backup. {@code bin/proof etcd-survivor} runs it with 3.5 to 3.7. */
@Tag("slow")
class SurvivorRunTest {
    private static final String SCRIPT = """
            ip link set lo up
            start() {
              for i; do
                etcd --name m$i --data-dir m$i --listen-peer-urls http://127.0.0.1:238$i --initial-advertise-peer-urls http://127.0.0.1:238$i \\
                  --listen-client-urls http://127.0.0.1:237$i --advertise-client-urls http://127.0.0.1:237$i --backend-batch-interval 1h $flags \\
                  --initial-cluster m1=http://127.0.0.1:2381,m2=http://127.0.0.1:2382,m3=http://127.0.0.1:2383 >>log$i 2>&1 &
                pid[i]=$!
              done
            }
            crash() { for i; do kill -KILL ${pid[i]}; done; for i; do wait ${pid[i]} || true; done; } 2>/dev/null
            ctl() { etcdctl --endpoints=127.0.0.1:237$1 "${@:2}"; }
            retry() { for _ in {1..30}; do "$@" <value >said 2>&1 && return; sleep 0.2; done; cat said; false; }
            put() { retry ctl 1 put /registry/minions/$1; echo $1 >>confirmed; }
            caught_up() { for i; do retry ctl $i get nothing; done; }
            status() { ctl $1 endpoint status -w fields | sed -n "s/^\\"$2\\" : //p" | tail -n 1; }
            lead() { for from in "${@:2}"; do ctl $from move-leader $(printf %x $(status $1 MemberID)) && return; done; }

            flags=''
            [ $ending != snapshots ] || flags=--snapshot-count=2
            printf v >value
            start 1 2 3
            put first
            caught_up 2 3
            if [ $ending = overwritten ]; then
              retry lead 3 1 2 3
              caught_up 1 2 3
              crash 1 2
              seq 15 | xargs -P 15 -I N etcdctl --endpoints=127.0.0.1:2373 --command-timeout=1s put /registry/minions/unconfirmed N >said 2>&1 || true
              crash 3
              cp -r m3 older
              start 1 2
              put second
              start 3
              caught_up 3
            else
              ln -s m2 older
            fi
            retry lead 1 1 2 3
            crash 2 # so the third member is part of the quorum that confirms the last write
            case $ending in
              small | snapshots | overwritten) put last ;;
              large) printf %02000d 0 >value; truncate -s 4000 value; put last ;;
              empty) put last; retry lead 3 1 3; caught_up 3 1 ;;
              new-file) printf %01000000d 0 >value; for n in {1..64}; do put last-$n; done; ls m3/member/wal/0000000000000001-*.wal >said ;;
            esac
            echo $(status 1 RaftTerm) $(status 1 RaftIndex) >reported
            crash 3 1

            for member in m3 older; do sh etcd-log $member/member | awk -v name=$member 'NR == 1 { print $1, $2, name }'; done >ends
            diff <(echo $(<reported) m3) <(sort -s -k1,1n -k2,2n ends | tail -n 1)
            bash replay snapshot-replay $PWD/snapshot-1 $PWD/m3 /registry unshare --net env >said 2>&1 || { cat said; false; }
            cat snapshot-1/[0-9]* | gzip -d >backup
            $(command -v etcdutl || echo etcdctl) snapshot restore backup --data-dir restored >said 2>&1
            etcd --data-dir restored >log 2>&1 &
            retry etcdctl get /registry/minions/ --prefix --keys-only
            diff <(sort confirmed) <(sed -n 's|^/registry/minions/||p' said | sort)
            """;

    private static final String RECORD = """
            to=$module/src/test/resources/wal/$(etcd --version | sed -n 's/^etcd Version: //p')
            mkdir -p "$to"
            head -c 12288 m3/member/wal/*.wal >"$to/$ending.wal"
            head -c 12288 older/member/wal/*.wal >"$to/$ending-older.wal"
            cp reported "$to/$ending.txt"
            """;

    @ParameterizedTest
    @ValueSource(strings = {"small", "large", "empty", "snapshots", "overwritten", "new-file"})
    @TakesTurns
    void theNewerMemberGivesEveryConfirmedWrite(String ending, @TempDir Path folder) throws IOException {
        List.of("ip", "etcd", "etcdctl").forEach(Tool::of);
        Files.writeString(folder.resolve("etcd-log"), Templates.text("etcd-log"));
        Files.writeString(
                folder.resolve("replay"),
                ScriptCase.assembled(HostScript.of("snapshot-replay")
                        .using(Templates.text("scripts/snapshots.sh"))
                        .defining("log_end", EtcdLog.COMMAND)));
        var recording = "write".equals(System.getProperty("kha.wal")) && !ending.equals("new-file");
        var script = "module=$PWD ending=" + ending + "\ncd " + folder + "\n" + SCRIPT + (recording ? RECORD : "");
        assertEquals("", new Namespace().run(folder, script));
    }
}

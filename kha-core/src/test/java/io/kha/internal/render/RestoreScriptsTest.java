package io.kha.internal.render;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.internal.recipe.base.HostScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scripts of a restore on a real etcd of one member, in a network of its own. */
class RestoreScriptsTest {
    private static final String HELPERS = """
            ip link set lo up
            etcdctl version >log 2>&1 || export ETCDCTL_API=3 # needed before 3.4; 3.6 warns of it
            start() { etcd --data-dir data "$@" >>log 2>&1 & running=$!; for _ in $(seq 300); do etcdctl get key >/dev/null 2>&1 && return; sleep 0.1; done; cat log; false; }
            stop() { kill $running; wait $running || true; }
            kha() { bash "$1.sh" "$1" "$PWD/data" "${@:2}"; }
            prepare() { gzip <snapshot >sent; kha restore-prepare "$PWD/sent" 1 --name=default --initial-cluster-token=$1 --bump-revision=1000 --mark-compacted >>log 2>&1; }
            note() { echo "restore $1" | tee restore-former >data/member/kha-former; }
            value() { start; etcdctl get key --print-value-only; stop; }
            """;

    @TempDir
    Path folder;

    private String run(String script) throws IOException {
        List.of("ip", "etcd", "etcdctl", "flock").forEach(Tool::of);
        for (var name : List.of("prepare", "alarms", "swap", "undo", "discard", "write")) {
            Files.writeString(
                    folder.resolve("restore-" + name + ".sh"),
                    ScriptCase.assembled(HostScript.of("restore-" + name).defining("tool", List.of("env")))
                            .replace("/var/lib/kha", folder.toString()));
        }
        return new Namespace().run(folder, "cd " + folder + "\n" + HELPERS + script);
    }

    @Tag("slow")
    @Test
    void theAlarmOfASnapshotDoesNotComeBack() throws IOException {
        assertEquals("1\n0\nOK\nbackup\n", run("""
                start --quota-backend-bytes 100000
                etcdctl put key backup >>log
                for _ in $(seq 50); do head -c 50000 /dev/urandom | etcdctl put ballast >>log 2>&1 || break; done
                etcdctl snapshot save snapshot >>log 2>&1
                stop
                prepare first; kha restore-swap
                start; etcdctl alarm list | grep -c NOSPACE; stop
                prepare second; kha restore-alarms; kha restore-alarms; kha restore-swap
                start; etcdctl alarm list | wc -l; kha restore-write; etcdctl put other value; stop
                value
                """));
    }

    @Tag("slow")
    @Test
    void theFormerDataOutlastsTwoSwapsAndComesBackOnce() throws IOException {
        assertEquals("later\nbackup\nrefused\nlater\nmember\nrestored\nundone-restore\nrefused\n", run("""
                start
                etcdctl put key backup >>log
                etcdctl snapshot save snapshot >>log 2>&1
                etcdctl put key later >>log
                stop
                prepare first; note 1; kha restore-discard "$PWD/sent"; kha restore-swap
                value
                prepare second; kha restore-swap; prepare third; kha restore-swap; kha restore-swap
                value
                start; kha restore-undo 1 2>>log || echo refused; stop
                kha restore-undo 1; kha restore-undo 1
                value
                ls data
                mv data disk; mkdir data
                kha restore-undo 1 2>>log || echo refused
                """));
    }
}

package io.kha.internal.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The result of a detached command is known only once all is flushed that it claims. */
class DetachedResultTest {
    private static final String HOST = """
            sync() { echo "sync $*, result: $(ls "$d" | grep -c '^result$')" >>"$d/log"; }
            [() { case "$*" in '! -d /var/lib/etcd ]') return 0 ;; '! -d '*) return 1 ;; *) builtin [ "$@" ;; esac; }
            set -- sh -c 'echo done; exit 3'
            """;

    @TempDir
    Path folder;

    @Test
    void aScriptThatWasStoppedHasNoResult_alsoAfterASecondStart() throws Exception {
        Files.writeString(folder.resolve("input"), "kill $PPID\n");
        var run = "sync() { :; }\nsleep() { false; }\nset -- bash -s\n" + Script.text("run");
        for (int start = 0; start < 2; start++) {
            var process = new ProcessBuilder("sh", "-c", run, folder + "/run").start();
            assertTrue(process.waitFor(20, TimeUnit.SECONDS));
            assertTrue(Files.notExists(folder.resolve("result")));
        }
        assertTrue(Files.readString(folder.resolve("output")).contains("was restarted"));
    }

    @Test
    void whatIsWrittenMeanwhileIsFlushedBeforeTheCommandEnds() throws Exception {
        var files = Files.createDirectories(folder.resolve("kubernetes/manifests"));
        var sync = Files.writeString(folder.resolve("sync"), "echo \"$@\" >>" + folder + "/flushed\n");
        var command =
                "set -- timeout 20 sh -c 'sleep 0.1; echo pod >\"$0\"; until grep -qs etcd.yaml \"$1\"; do sleep 0.1; done' "
                        + files + "/etcd.yaml " + folder + "/flushed\nsync() { :; }\n";
        var run = Script.text("run")
                .replace("find /etc/kubernetes/ /var/lib/kubelet/", "find " + files.getParent())
                .replace("-exec sync", "-exec sh " + sync);
        var process = new ProcessBuilder("sh", "-c", command + run, folder + "/run").start();
        process.waitFor(30, TimeUnit.SECONDS);
        assertEquals("0\n", Files.readString(folder.resolve("result")));
    }

    @Test
    void allFileSystemsOfKubernetesAreFlushedFirst() throws Exception {
        var process = new ProcessBuilder("bash", "-c", HOST + Script.text("run"), folder + "/run")
                .redirectErrorStream(true)
                .start();
        assertEquals("", new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        process.waitFor(20, TimeUnit.SECONDS);
        assertEquals(
                List.of(
                        "sync -f -- " + folder + " /etc /etc/kubernetes /var/lib/kubelet, result: 0",
                        "sync -d " + folder + "/output " + folder + "/result.new, result: 0",
                        "sync -f " + folder + ", result: 1"),
                Files.readAllLines(folder.resolve("log")));
        assertEquals("3\n", Files.readString(folder.resolve("result")));
        assertEquals("done\n", Files.readString(folder.resolve("output")));
    }
}

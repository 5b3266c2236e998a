package io.kha.internal.render;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the scripts that find damage on a made-up {@code /proc}, since a test cannot stall a disk. */
class DamageScriptsTest {
    @TempDir
    Path root;

    @Test
    void readOnlyMounts() throws Exception {
        var mounts = """
            set -- /images /kubelet '/my disk/etcd' /missing
            findmnt() {
              case $4 in
                /images) echo 'rw,errors=remount-ro /' ;;
                /kubelet) echo 'rw,relatime /kubelet' && echo 'ro          /kubelet' ;;
                */etcd) echo 'rw,emergency_ro /my disk' ;;
              esac
            }
            """;
        assertEquals("read-only\t/kubelet\t/kubelet\nread-only\t/my disk/etcd\t/my disk\n", run("disk-faults", mounts));
    }

    @Test
    void onlyAThreadThatNeverWakesIsStalled() throws Exception {
        var threads = """
            thread() {
              [ -d proc/$1 ] || mkdir -p proc/$1/task/9
              echo $2 >proc/$1/comm
              printf 'State:\\t%s\\nvoluntary_ctxt_switches:\\t%s\\n' $3 $4 >proc/$1/task/9/status
            }
            thread 1 etcd D 5; thread 2 kubelet S 5; thread 3 containerd D 5; thread 4 rsync D 5
            sleep() { thread 3 containerd D 6; }
            """;
        assertEquals("stalled\tetcd\n", run("disk-faults", threads));
    }

    @Test
    void processesOlderThanTheirKubeconfigs() throws Exception {
        var minuteOld = """
            process() {
              pod=$(printf %032d $3)
              mkdir -p proc/$1 etc/kubernetes var/log/pods/kube-system_$2_$pod/$2
              echo $2 >proc/$1/comm
              echo 1 "($2)" {3..21} $3 0 >proc/$1/stat
              echo "1 1 /kubelet/pods/$pod/etc-hosts" >proc/$1/mountinfo
              log=var/log/pods/kube-system_$2_$pod/$2/0.log
            }
            process self cut 9000; process 1 kube-controller 3001; process 2 kube-scheduler 3000
            written() { touch -d "$2" etc/kubernetes/$1.conf; }
            """;
        assertEquals("", run("stale-processes", minuteOld + "written scheduler -2min; written controller-manager 1hour"));
        var renewed = minuteOld + "written scheduler -9sec; written controller-manager -9sec; echo Unauthorized >$log";
        assertEquals("stale kube-controller-manager\nrejected kube-scheduler\n", run("stale-processes", renewed));
        assertEquals(
                "stale kube-controller-manager\nstale kube-scheduler\n",
                run("stale-processes", renewed + "; touch -d -5min $log"));
    }

    private String run(String script, String setup) throws Exception {
        var text = Templates.text(script).replaceAll("/(proc|etc|var)/", "$1/");
        var process = new ProcessBuilder("bash", "-c", setup + "\n" + text)
                .directory(root.toFile())
                .redirectErrorStream(true)
                .start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output;
    }
}

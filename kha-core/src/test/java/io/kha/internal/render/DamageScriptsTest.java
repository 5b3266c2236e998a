package io.kha.internal.render;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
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
            mkdir -p proc/self/ns sys/dev/block/{dead,busy,idle} && : >proc/self/ns/net
            thread() {
              [ -d proc/$1 ] || { mkdir -p proc/$1/task/9 && ln -s ../self/ns proc/$1/ns; }
              echo $2 >proc/$1/comm
              printf 'State:\\t%s\\nvoluntary_ctxt_switches:\\t%s\\n' $3 $4 >proc/$1/task/9/status
            }
            thread 1 etcd D 5; thread 2 kubelet S 5; thread 3 containerd D 5; thread 4 rsync D 5
            thread 5 kubelet D 5; rm proc/5/ns
            device() { echo 0 0 0 0 $2 0 0 0 $3 0 >sys/dev/block/$1/stat; }
            device dead 7 1; device busy 7 1; device idle 7 0
            set -- dead busy idle
            findmnt() { echo $4; }
            sleep() { thread 3 containerd D 6; device busy $((++completed)) 1; }
            """;
        assertEquals("blocked\tetcd\nstalled\tdead\n", run("disk-faults", threads));
    }

    @Test
    void neighboursAreListedWithoutPasswords() throws Exception {
        var host = """
            mkdir -p proc/{1,2,3,4} etc/{kha,keepalived,haproxy,kubernetes/manifests} var/log/pods/vip/kube-vip
            echo kube-vip | tee proc/{1,2}/comm >/dev/null; echo keepalived >proc/3/comm; echo pacemakerd >proc/4/comm
            echo '1 1 /pods/a/containers/b/c /dev/termination-log rw' >proc/1/mountinfo
            echo '1 1 / /kubelet/pods/a/volumes/b rw' >proc/3/mountinfo
            printf 'address=10.0.0.80\\0cp_enable=true\\0' >proc/1/environ
            printf 'address=10.0.0.81\\0svc_enable=true\\0' >proc/2/environ
            echo 'error retrieving resource lock: Unauthorized' >var/log/pods/vip/kube-vip/0.log
            printf 'auth_pass a.b\\n# 10.0.0.9\\n10.0.0.80/24\\n' >etc/keepalived/keepalived.conf
            printf '  10.0.0.12\\n}\\nvirtual_ipaddress {\\n  10.0.0.82/32\\n}\\n' >etc/kha/keepalived.conf
            printf 'stats auth a:b\\nbind *:8443\\nserver m1 10.0.0.11:6443 check\\n' >etc/haproxy/haproxy.cfg
            printf 'kind: Pod' | tee etc/kubernetes/manifests/{etcd,vip}.yaml >/dev/null
            """;
        assertEquals("""
            runs:kube-vip
            in-pod:kube-vip
            kube-vip:10.0.0.80
            runs:kube-vip
            runs:keepalived
            runs:pacemakerd
            rejected:kube-vip
            keepalived:10.0.0.80/24
            kha-keepalived:10.0.0.82/32
            haproxy:bind *:8443
            haproxy:server m1 10.0.0.11:6443
            pod0:kind: Pod
            """, run("neighbours", host));
    }

    @Test
    void processesOlderThanTheirKubeconfigs() throws Exception {
        var minuteOld = """
            process() {
              pod=$(printf %032d $3)
              mkdir -p proc/$1/root/dev etc/kubernetes var/log/pods/kube-system_$2-m1_$pod/$2
              echo ${2::15} >proc/$1/comm
              printf '%s\\0' $2 >proc/$1/cmdline
              touch -d -1min proc/$1/root/dev
              echo "1 1 /kubelet/pods/$pod/containers/$2/1 /dev/termination-log" >proc/$1/mountinfo
              log=var/log/pods/kube-system_$2-m1_$pod/$2/0.log
            }
            process 1 kube-controller-manager 3001; process 2 kube-scheduler 3000
            written() { touch -d "$2" etc/kubernetes/$1.conf; }
            """;
        assertEquals(
                "", run("stale-processes", minuteOld + "written scheduler -2min; written controller-manager 1hour"));
        var renewed = minuteOld + "written scheduler -9sec; written controller-manager -9sec; echo Unauthorized >$log";
        assertEquals("stale kube-controller-manager\nrejected kube-scheduler\n", run("stale-processes", renewed));
        assertEquals(
                "stale kube-controller-manager\nstale kube-scheduler\n",
                run("stale-processes", renewed + "; touch -d -5min $log"));
        var dates = "openssl() { for at in ${life[@]}; do LC_ALL=C date -ud $at '+date=%b %e %T %Y GMT'; done; }";
        for (var life :
                List.of("-9days 356days", "-9days 365days", "-5min 30days", "-9days 3356days", "-5min 3650days")) {
            var said = run("stale-processes", renewed + "; life=(" + life + ")\n" + dates);
            assertEquals(!life.endsWith("356days"), said.contains("stale kube-controller-manager"), life);
        }
    }

    /** The mounts are as runc shows them, for a kubelet whose directory is on the root file system or on a disk of its own. */
    @Test
    void onlyKubeadmsStaticPodIsTheComponent() throws Exception {
        var others = """
            mkdir -p etc/kubernetes/manifests
            printf 'metadata:\\n  name: etcd-events\\n' >etc/kubernetes/manifests/events.yaml
            printf 'metadata:\\n  name: etcd\\nspec:\\n  volumes:\\n  - hostPath: {}\\n    name: etcd-data\\n' >etc/kubernetes/manifests/etcd.yaml
            process() { # PID BINARY MOUNT NSPID LOGS
              mkdir -p proc/$1 var/log/pods/$5
              echo ${2##*/} >proc/$1/comm
              printf '%s\\0' $2 --cert-file=/etc/kubernetes/pki/etcd/server.crt >proc/$1/cmdline
              echo "701 690 8:1 $3/5e1c /dev/termination-log rw,relatime - ext4 /dev/sda1 rw" >>proc/$1/mountinfo
              echo "NSpid: $4" >proc/$1/status
            }
            hash() { printf %032d $1; }
            pods=/var/lib/kubelet/pods hosted=0b5e8f3a-6c1d-4e2f-9a7b-3c4d5e6f7a8b
            process 10 etcd $pods/$hosted/containers/etcd '10 1' kube-system_etcd-0_$hosted
            process 11 etcd /var/lib/docker/volumes/a/_data/lib/kubelet/pods/$(hash 1)/containers/etcd '11 90 1'
            process 12 etcd $pods/$(hash 2)/containers/etcd '12 1' kube-system_etcd-events-data-1_$(hash 2)
            process 13 etcd $pods/$(hash 3)/containers/etcd '13 1' default_etcd-data-1_$(hash 3)
            process 14 etcd $pods/$(hash 4)/containers/store '14 1'
            process 15 etcdctl $pods/$(hash 5)/containers/etcd '15 7'
            process 16 /usr/bin/etcd /srv 16
            process 17 etcd /pods/$(hash 5)/containers/etcd '17 1'; process 17 etcd $pods/$hosted/containers/etcd '17 1'
            trap 'static_pod etcd || echo none' EXIT
            """;
        assertEquals("none\n", run("scripts/static-pods.sh", others));
        for (var own : List.of(
                "etcd $pods/$(hash 5)/containers/etcd '90 1' kube-system_etcd-data-1_$(hash 5)",
                "/usr/local/bin/etcd /pods/$(hash 5)/containers/etcd '' $(hash 5)")) {
            var said = run("scripts/static-pods.sh", others + "rm -rf proc/90 var/log/pods/*5; process 90 " + own);
            assertEquals("90 " + "0".repeat(31) + "5\n", said, own);
        }
    }

    private String run(String script, String setup) throws Exception {
        var text = Templates.text(script).replaceAll("/(proc|etc|var|sys)/", "./$1/");
        var process = new ProcessBuilder("bash", "-c", setup + "\n" + text)
                .directory(root.toFile())
                .redirectErrorStream(true)
                .start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output;
    }
}

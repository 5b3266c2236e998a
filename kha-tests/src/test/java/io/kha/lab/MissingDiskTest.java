package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.KhaException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All masters boot without the disk that has etcd's data. With {@code KHA_LAB_LAYOUT=stacked}, that etcd is kubeadm's own. */
@Tag("proof")
@Tag("kept")
class MissingDiskTest extends OnTheLab {
    private static final String PODS = "pgrep -x pause | sort";

    @Test
    void noPodEndsAndMountingTheDisksBringsEverythingBack() {
        become(cluster);
        persistently("create", "configmap", "orders", "--from-literal=a=b");
        var pause = persistently(
                        "-n", "kube-system", "get", "nodes", "worker-1", "-o", "jsonpath={.status.images[*].names[*]}")
                .replaceFirst("(?s)(.*\\s)?(\\S+/pause:\\S+).*", "$2");
        persistently("run", "shop", "--image=" + pause);
        persistently("wait", "pod/shop", "--for=condition=Ready", "--timeout=90s");
        var pods = script.ssh("worker-1", PODS);
        assertFalse(pods.isBlank());

        // What is left at the place is what an empty mount point looks like.
        masters().forEach(master -> script.ssh(master, "mv /var/lib/etcd /srv/disk && mkdir /var/lib/etcd"));
        masters().forEach(script::crash);
        masters().forEach(script::boot);
        // A kubelet ends its pods within three minutes of meeting an empty API.
        pause(Duration.ofSeconds(Long.parseLong(lab.env().getOrDefault("KHA_LAB_SECONDS", "200"))));

        var plan = kha.plan(cluster);
        System.out.print(plan.summary());
        assertTrue(
                plan.errors().stream().allMatch(error -> error.remedy().contains("mount it"))
                        && !plan.errors().isEmpty(),
                plan::summary);
        assertTrue(kha.verify(cluster).findings().toString().contains("has no etcd data"));
        var refused = assertThrows(KhaException.class, () -> kha.backup(cluster, Backup.at(file("backup"))));
        assertTrue(refused.getMessage().contains("has no etcd data"), refused::getMessage);
        masters()
                .forEach(master -> assertEquals(
                        "", script.ssh(master, "find /var/lib/etcd -mindepth 2").strip()));
        assertEquals(pods, script.ssh("worker-1", PODS));

        masters().forEach(master -> script.ssh(master, "mount --bind /srv/disk /var/lib/etcd"));
        clean(cluster, "healthy with the disks back", Duration.ofMinutes(6));
        assertEquals("b", persistently("get", "configmap", "orders", "-o", "jsonpath={.data.a}"));
        assertEquals(
                "0", persistently("get", "pod", "shop", "-o", "jsonpath={.status.containerStatuses[0].restartCount}"));
        assertEquals(List.of(), kha.plan(cluster).errors());
    }
}

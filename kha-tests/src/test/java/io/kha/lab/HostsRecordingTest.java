package io.kha.lab;

import io.kha.Host;
import io.kha.internal.inventory.InventoryReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Records how a whole job leaves hosts, for later versions to plan on: target/left-VERSION. ReleasedHostsTest has those of released
 * versions among its resources. The keys in them are of hosts that are gone.
 */
@Tag("recording")
class HostsRecordingTest extends OnTheLab {
    /** What kha, kubeadm and packages configure; no host keys of sshd, no data of etcd. */
    private static final String PLACES = String.join(
            " ",
            "etc/apt/keyrings etc/apt/preferences.d etc/apt/sources.list etc/apt/sources.list.d etc/cni etc/containerd etc/default",
            "etc/docker etc/fstab etc/hostname etc/hosts etc/keepalived etc/kha etc/kubernetes etc/machine-id etc/modules-load.d",
            "etc/nginx/nginx.conf etc/os-release usr/lib/os-release etc/sysctl.conf etc/sysctl.d etc/systemd/system",
            "usr/local/sbin var/lib/kha var/lib/kubelet/config.yaml var/lib/kubelet/instance-config.yaml",
            "var/lib/kubelet/kubeadm-flags.env var/lib/kubelet/pki");

    private static final String FILES =
            "cd / && for place in " + PLACES + "; do [ ! -e $place ] || echo $place; done | tar -cz -T - | base64 -w 0";

    private static final String PROGRAMS =
            "find /usr/local/bin /opt/cni/bin /usr/bin/kubeadm /usr/bin/kubelet /usr/bin/kubectl /usr/bin/crictl -type f 2>/dev/null | sort"
                    + " | while read -r file; do stat -c '%s 0%a %U:%G %n' $file; sha256sum <$file; done | paste - -";

    private static final String CONTAINERS =
            "docker ps -q --filter label=io.kha.config 2>/dev/null | xargs -r docker inspect";

    @Test
    void whatAJobLeavesIsRecorded() throws IOException {
        built();
        var folder = Files.createDirectories(Path.of("target", "left-" + cluster.kubernetes()));
        for (var host : cluster.hosts().stream().map(Host::name).toList()) {
            Files.write(
                    folder.resolve(host + ".tar.gz"), Base64.getMimeDecoder().decode(script.ssh(host, FILES)));
            Files.writeString(folder.resolve(host + ".programs"), script.ssh(host, PROGRAMS));
            Files.writeString(folder.resolve(host + ".containers"), script.ssh(host, CONTAINERS));
            Files.writeString(
                    folder.resolve(host + ".packages"),
                    script.ssh(host, "dpkg-query -W -f '${Package} ${Version}\\n'"));
        }
        for (var kind :
                List.of("nodes", "configmaps", "daemonsets", "deployments", "services", "clusterrolebindings")) {
            Files.writeString(
                    folder.resolve(kind + ".json"),
                    kubectl("get", kind, "--all-namespaces", "-o", "json").orFail("kubectl get " + kind));
        }
        try (var reader = new InventoryReader()) {
            Files.writeString(
                    folder.resolve("inventory.json"),
                    RecordedJson.of(reader.read(cluster)).toPrettyString());
        }
    }
}

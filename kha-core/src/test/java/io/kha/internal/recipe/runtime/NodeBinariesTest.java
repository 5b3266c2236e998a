package io.kha.internal.recipe.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.kha.internal.util.Lists;
import io.kha.transport.Engine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script in a directory, with stand-ins for systemctl and containerd. */
class NodeBinariesTest {
    private static final String DUMP = """
            [plugins.'io.containerd.cri.v1.runtime'.containerd]
              default_runtime_name = 'runc'
              [plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc]
                runtime_type = 'io.containerd.runc.v2'
                runtime_path = ''
                [plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]
                  BinaryName = ''
              [plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc-unused.options]
                BinaryName = 'unused'
            """;
    private static final String CONFIG = "etc/containerd/config.toml";
    private static final String NETWORK = "etc/cni/net.d/10-net.conflist";

    @TempDir
    Path root;

    @BeforeEach
    void node() throws IOException {
        binaries("bin", "kubelet containerd docker containerd-shim-runc-v2 runc");
        binaries("opt/cni/bin", "loopback portmap");
        write("dump", DUMP);
        write("proc/7/environ", "LANG=C\0PATH=" + root + "/bin\0");
    }

    private Path write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        return Files.writeString(root.resolve(path), text);
    }

    private void binaries(String directory, String names) throws IOException {
        for (var name : List.of(names.split(" "))) {
            Files.setPosixFilePermissions(
                    write(directory + "/" + name, "x"), PosixFilePermissions.fromString("rwx------"));
        }
    }

    private NodeBinaries read(Engine engine) throws IOException {
        var tools = """
                root=$2
                containerd() { cat "$root/dump"; }
                systemctl() { [ "$3" = MainPID ] && echo MainPID=7 || echo "ExecStart={ path=$root/bin/$4 ; argv[]=$4 }"; }
                """;
        var argv = NodeBinaries.read(engine).argv();
        var process = new ProcessBuilder("sh", "-c", tools + argv.get(2), "test", argv.get(4), root.toString()).start();
        try (var out = process.getInputStream()) {
            return new NodeBinaries(new String(out.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    private List<String> missing() throws IOException {
        var node = read(Engine.CONTAINERD);
        return Lists.concat(node.missingOf("kubelet"), node.missingOfContainers(), node.missingPlugins());
    }

    @Test
    void onlyTheFirstNetworkCountsWithFlannelsDefaults() throws IOException {
        assertEquals(List.of(), missing(), "no network yet");
        write(
                NETWORK,
                "{\"plugins\": [{\"type\": \"flannel\", \"delegate\": {\"hairpinMode\": true}},\n {\"type\": \"portmap\"}]}");
        write("etc/cni/net.d/05-old.conf.bak", "{\"type\": \"old\"}");
        write("etc/cni/net.d/87-podman.conflist", "{\"plugins\": [{\"type\": \"firewall\"}]}");
        assertEquals(List.of("flannel", "bridge", "host-local"), missing());
    }

    @Test
    void otherTypesNameNoBinaryAndTokensStayOnTheNode() throws IOException {
        write(NETWORK, """
                {"type": "multus", "delegates": [{"plugins": [{"type": "calico", "mtu": 1440, "ipam": {"type": "calico-ipam"},
                 "policy": {"type": "k8s", "k8s_auth_token": "a \\": s3cret", "more": ["s3cret"]}}]}]}
                """);
        assertEquals(List.of("multus", "calico", "calico-ipam"), missing());
        assertFalse(read(Engine.CONTAINERD).told().contains("s3cret"));
    }

    @Test
    void containerdsOwnDirectoriesAndLoopbackCount() throws IOException {
        write("own/10.conf", "{\"type\": \"ptp\"}");
        binaries("usr/lib/cni", "ptp");
        write("opt/cni/bin/loopback", "");
        var directories = "conf_dir = '%1$s/own'\nbin_dirs = ['/none', \"%1$s/usr/lib/cni\"]\n".formatted(root);
        write(CONFIG, directories);
        assertEquals(List.of("loopback"), missing());
        write(CONFIG, directories + "use_internal_loopback = true\n");
        assertEquals(List.of(), missing());
    }

    @Test
    void theKubeletAndTheDefaultRuntimeCount() throws IOException {
        for (var name : List.of("kubelet", "containerd-shim-runc-v2", "runc")) {
            Files.delete(root.resolve("bin/" + name));
        }
        assertEquals(List.of(root + "/bin/kubelet", "containerd-shim-runc-v2", "runc"), missing());
        binaries("bin", "kubelet containerd-shim-runc-v2");
        binaries("own", "crun");
        write(
                CONFIG,
                "[plugins.\"io.containerd.grpc.v1.cri\".containerd.runtimes.runc.options]\nbinaryName = \"" + root
                        + "/own/crun\"\n");
        assertEquals(List.of(), missing());
    }

    @Test
    void withDockerTheKubeletsFlagsTell() throws IOException {
        write(NETWORK, "{\"type\": \"ptp\", \"ipam\": {\"type\": \"dhcp\"}}");
        binaries("own", "ptp");
        write("proc/7/cmdline", "kubelet\0--v=2\0");
        assertEquals(List.of(), read(Engine.DOCKER).missingPlugins());
        write("proc/7/cmdline", "kubelet\0--network-plugin=cni\0--cni-bin-dir\0" + root + "/own\0");
        assertEquals(List.of("dhcp"), read(Engine.DOCKER).missingPlugins());
    }
}

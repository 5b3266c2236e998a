package io.kha.internal.checks;

import io.kha.ContainerRuntime;
import io.kha.Etcd;
import io.kha.internal.model.Draft;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.releases.Architecture;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.NameForms;
import io.kha.internal.util.Shown;
import io.kha.transport.Engine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** Checks that etcd can keep a quorum, and that its settings fit together. */
final class EtcdCheck implements Check {
    private static final Set<String> SYSTEM_FOLDERS = Set.of(
            "/bin",
            "/boot",
            "/etc",
            "/home",
            "/lib",
            "/lib64",
            "/opt",
            "/root",
            "/sbin",
            "/srv",
            "/usr",
            "/var",
            "/var/lib",
            "/var/log",
            "/etc/kubernetes",
            "/var/lib/kubelet");
    private static final Set<String> VOLATILE_FOLDERS = Set.of("dev", "proc", "run", "sys", "tmp");

    @Override
    public void check(Draft draft, Findings findings) {
        Etcd etcd = draft.etcd();
        if (etcd.existing().isPresent()) {
            return;
        }
        int count = draft.etcdMembers().size();
        var where = etcd.members().isEmpty() ? "masters" : "etcd.members";
        if (count == 2 && (draft.binaries() != null || etcd.isStacked())) {
            findings.warning(
                    where, "etcd with two members stops while either is down or restarts", "use 1 or 3 members");
        } else if (count == 2) {
            findings.error(
                    where,
                    "etcd with two members loses its quorum whenever one restarts",
                    "add or remove a member"
                            + (etcd.members().isEmpty()
                                    ? ", or run etcd on other hosts: " + findings.syntax(Remedy.ETCD_HOSTS)
                                    : ""));
        } else if (count > 0 && count < 7 && count % 2 == 0) {
            findings.warning(
                    where,
                    "etcd with " + count + " members survives no more failures than with " + (count - 1),
                    "use " + (count - 1) + " or " + (count + 1) + " members");
        } else if (count > 7) {
            findings.warning(where, count + " etcd members make each write slow", "use 3, 5 or 7 members");
        }
        dataDir(etcd.dataDir(), findings);
        findings.port("etcd.clientPort", etcd.clientPort());
        findings.port("etcd.peerPort", etcd.peerPort());
        findings.flags("etcd.extraArgs", etcd.extraArgs());
        etcd.extraArgs().keySet().stream()
                .filter(flag -> Judgement.of(Judgement.ETCD, flag, "").is(Judgement.Kind.CONTROLLED))
                .sorted()
                .forEach(flag -> findings.error(
                        "etcd.extraArgs",
                        flag + " cannot be set here, because kha controls this flag",
                        KeyEdits.remove(
                                "the flag; " + findings.syntax(Remedy.ETCD_SETTINGS), "etcd.extraArgs." + flag)));
        if (etcd.isStacked()) {
            stacked(draft, findings);
            return;
        }
        etcd.image().ifPresent(i -> findings.image("etcd.image", i));
        etcd.programs().ifPresent(given -> Architecture.all(given).forEach(folder -> programs(folder, findings)));
        draft.effectiveRuntime().ifPresent(runtime -> withoutEffect(etcd, runtime, findings));
        if (etcd.inContainer().orElse(false) && draft.uses(Engine.CONTAINERD)) {
            findings.error(
                    "etcd",
                    "etcd in a container needs Docker, but the runtime is containerd",
                    Remedies.of("use ", findings.edit(Remedy.ETCD_UNIT)));
        }
    }

    private static void stacked(Draft draft, Findings findings) {
        var etcd = draft.etcd();
        var external = findings.syntax(Remedy.NOT_STACKED);
        if (!etcd.equals(Etcd.stacked().dataDir(etcd.dataDir()).extraArgs(etcd.extraArgs()))) {
            findings.error(
                    "etcd",
                    "kubeadm chooses the members, image and ports of a stacked etcd",
                    "set only dataDir and extraArgs, or " + external);
        }
        if (draft.binaries() != null) {
            findings.error(
                    "etcd",
                    "a stacked etcd needs kubeadm, but the definition sets `binaries`, which installs Kubernetes without kubeadm",
                    external);
        }
        if (VersionCheck.lacks(draft, Release::stacksEtcd)) {
            findings.error(
                    "etcd", "a stacked etcd needs Kubernetes 1.22 or later", "upgrade Kubernetes, or " + external);
        }
    }

    /** Reports settings that have no effect in the mode in which etcd runs. */
    private static void withoutEffect(Etcd etcd, ContainerRuntime runtime, Findings findings) {
        if (Runtimes.runs(runtime, etcd) && etcd.programs().isPresent()) {
            findings.error(
                    "etcd.programs",
                    "etcd runs in containers, which use the binaries in their image",
                    Remedies.of("remove `programs`", Remedies.remove("etcd.programs"))
                            .orAfter(", ", "or use ", findings.edit(Remedy.ETCD_UNIT)));
        } else if (!Runtimes.runs(runtime, etcd) && etcd.image().isPresent()) {
            findings.error(
                    "etcd.image",
                    "etcd runs as a systemd unit, which uses no image",
                    Remedies.either(
                            KeyEdits.remove("the image"), "use Docker and " + findings.syntax(Remedy.ETCD_CONTAINER)));
        }
    }

    private static void programs(Path folder, Findings findings) {
        for (var program : List.of("etcd", "etcdctl")) {
            if (!Files.isRegularFile(folder.resolve(program))) {
                findings.missing(
                        "etcd.programs",
                        program + " is not in " + Shown.quoted(folder.toString()),
                        "give a directory that holds etcd and etcdctl");
            }
        }
    }

    /** Whether a reboot empties the folder of an absolute path. */
    static boolean isVolatile(String path) {
        return VOLATILE_FOLDERS.contains(path.split("/", -1)[1]);
    }

    private static void dataDir(String dir, Findings findings) {
        if (!NameForms.path(dir)) {
            findings.error(
                    "etcd.dataDir",
                    Shown.quoted(dir) + " is not an absolute path of letters, digits, ., _ and -",
                    "use a path such as /var/lib/etcd");
        } else if (SYSTEM_FOLDERS.contains(dir)) {
            findings.error(
                    "etcd.dataDir",
                    dir + " is used for other files",
                    "use a directory for etcd alone, such as /var/lib/etcd");
        } else if (isVolatile(dir)) {
            findings.error(
                    "etcd.dataDir",
                    dir + " does not survive a reboot",
                    "use a directory on a disk, such as /var/lib/etcd");
        }
    }
}

package io.kha.internal.checks;

import io.kha.ConfigFile;
import io.kha.Kubeadm;
import io.kha.Kubeadm.Component;
import io.kha.internal.model.Draft;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.ContainerdConfig;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.render.RegistryHosts;
import io.kha.internal.userfiles.ReadErrors;
import io.kha.internal.util.FlagValues;
import io.kha.internal.util.LineEndings;
import io.kha.internal.util.SecretRule;
import io.kha.internal.util.Shown;
import io.kha.transport.Content;
import io.kha.transport.Read;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the files for the control plane and for hosts. */
final class FilesCheck implements Check {
    private static final String NAME = "[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}";
    private static final Pattern PATH = Pattern.compile("(/(?!\\.\\.?(/|$))[A-Za-z0-9_.@:+-]{1,128}){2,30}");
    private static final Pattern KUBECONFIG = Pattern.compile("\\bclient-key-data\\b");
    /** What kha, kubeadm or the kernel keeps, and what is gone after a reboot. */
    private static final Pattern TAKEN = Pattern.compile(
            "/(proc|sys|dev|run|tmp|var/run)/.*|.*/([0-9]+-|zz-)?kha([/.-].*)?"
                    + "|/etc/kubernetes(/(manifests|pki|files|tmp)(/.*)?|/(admin|super-admin|kubelet|controller-manager|scheduler|proxy)\\.conf)?"
                    + "|/etc/kubernetes/(config|apiserver|controller-manager|scheduler|kubelet|proxy|proxy\\.yaml)"
                    + "|/usr/bin/(kubeadm|kubectl|kubelet(\\.next)?)|/usr/local/bin/etcd(ctl|utl|\\.new)?|/opt/(kubernetes|cni)/bin(/.*)?"
                    + "|/usr/local/(bin/(containerd(-shim-runc-v2)?|ctr)|sbin/runc|lib/systemd/system/containerd\\.service)"
                    + "|/(root|home/[^/]+)/\\.kube(/config)?|/var/log/kubernetes(/audit(/.*)?)?"
                    + "|/var/lib/kubelet(/(pki(/.*)?|config\\.(yaml|json)|instance-config\\.yaml|kubeadm-flags\\.env))?|.*/10-kubeadm\\.conf"
                    + "|/etc/systemd/system/kubelet\\.service\\.d/05-installer\\.conf"
                    + "|/etc/systemd/system/(kubelet|flanneld|kube-(apiserver|controller-manager|scheduler|proxy))\\.service"
                    + "|/etc/(hosts|fstab|containerd/config\\.toml|docker/daemon\\.json)"
                    + "|/etc/(selinux/config|cloud/templates/hosts\\.debian\\.tmpl|sysconfig/flanneld|etcd/etcd\\.conf)");

    private static final Set<String> DNF = Set.of("/etc/dnf/dnf.conf", "/etc/yum.conf");

    /** A backup holds the files for hosts. These are half of what it takes, so that the keys and the control plane's files fit too. */
    private static final int MOST_FILES = 2048;

    private static final int MOST_MIB = 16;

    @Override
    public void check(Draft draft, Findings findings) {
        Stream.of(Component.values()).forEach(program -> ofProgram(program, draft, findings));
        var files = draft.system().files();
        long bytes =
                files.values().stream().mapToLong(file -> file.content().size()).sum();
        if (files.size() > MOST_FILES || bytes > MOST_MIB << 20) {
            findings.error(
                    "system.files",
                    "the definition has more than " + MOST_FILES + " files or " + MOST_MIB
                            + " MiB, and a backup could not hold them",
                    "install large or numerous files on the hosts as packages");
        }
        files.forEach((path, file) -> {
            var where = "system.files." + Shown.plain(path);
            ApiserverCheck.offered(where, draft, findings);
            if (!PATH.matcher(path).matches()) {
                findings.error(
                        where,
                        Shown.quoted(path) + " is not the path of a file in a directory",
                        "write an absolute path of letters, digits and _.@:+-, such as /etc/sysctl.d/90-own.conf");
            } else if (draft.images().mirrors().keySet().stream()
                    .anyMatch(registry -> path.endsWith(RegistryHosts.path("", registry)))) {
                findings.error(
                        where,
                        "kha writes to " + path + " for the registry's mirrors",
                        Remedies.either(
                                KeyEdits.remove("the file"),
                                "name the mirrors in it and remove them from images.mirror"));
            } else if (draft.system().repositories().keySet().stream()
                    .anyMatch(
                            name -> path.matches("/etc/(apt/sources\\.list|yum\\.repos)\\.d/" + Pattern.quote(name)))) {
                findings.error(
                        where, "kha writes to " + path + " for the repository of that name", "remove one of the two");
            } else if (path.equals(ContainerdConfig.PATH)) {
                findings.error(
                        where,
                        "kha, Kubernetes or the system writes to " + path,
                        "use system.containerd, or a drop-in such as " + ContainerdConfig.DROP_INS + "own.toml");
            } else if (file.isMastersOnly() && ContainerdConfig.isDropIn(path)) {
                findings.error(
                        where,
                        "a drop-in of containerd goes to all nodes",
                        KeyEdits.remove("mastersOnly", where + ".mastersOnly")
                                .byHandIf(file.content() instanceof Content.Hidden));
            } else if ((TAKEN.matcher(path).matches() && !isBesideKeys(path, file, draft))
                    || path.startsWith(draft.etcd().dataDir() + "/")
                    || path.startsWith(draft.kubeadm().certificatesDir().orElse("-") + "/")) {
                findings.error(
                        where,
                        "kha, Kubernetes or the system writes to " + path,
                        "choose another path; a file for the control plane belongs in kubeadm.files");
            } else if (files.keySet().stream().anyMatch(other -> other.startsWith(path + "/"))) {
                findings.error(where, path + " is also the directory of another file", "remove one of the two");
            }
            if (DNF.contains(path)
                    && !isSecret(file)
                    && !new String(file.content().inline(), StandardCharsets.UTF_8).contains("kube")) {
                findings.warning(
                        where,
                        "the definition has " + path
                                + ", so kha cannot exclude Kubernetes' packages from updates there",
                        "if hosts have these packages, add exclude=kubeadm kubectl kubelet to the file");
            }
            content(where, file, findings);
        });
    }

    /** Guides put such files there, because the control plane mounts that directory. Elsewhere it is a link that comes later. */
    private static boolean isBesideKeys(String path, ConfigFile file, Draft draft) {
        return file.isMastersOnly()
                && draft.binaries() == null
                && draft.kubeadm().certificatesDir().isEmpty()
                && path.startsWith(PkiFiles.FOLDER)
                && !PkiFiles.isOwn(path);
    }

    private static void ofProgram(Component program, Draft draft, Findings findings) {
        var word = program.name().toLowerCase(Locale.ROOT);
        var files = draft.kubeadm().files(program);
        files.forEach((name, file) -> {
            var where = "kubeadm.files." + word + "." + Shown.plain(name);
            ApiserverCheck.offered(where, draft, findings);
            if (program == Component.KUBELET) {
                findings.error(
                        where,
                        "the kubelet does not run in a pod, and reads files directly from its host",
                        "put the file into system.files");
            } else if (!name.matches(NAME) || name.startsWith(ControlPlaneFiles.OWN)) {
                findings.error(
                        where,
                        Shown.quoted(name) + " cannot be the name of a file",
                        "use letters, digits and _.- without a directory, and do not begin with "
                                + ControlPlaneFiles.OWN);
            }
            content(where, file, findings);
        });
        draft.kubeadm()
                .extraArgs(program)
                .forEach((flag, value) -> FlagValues.parts(value)
                        .filter(path -> ControlPlaneFiles.PROGRAMS.stream()
                                .anyMatch(other -> path.startsWith(ControlPlaneFiles.seenAt(other) + "/")))
                        .filter(_ -> !files.isEmpty()
                                || draft.kubeadm().extraVolumes(program).isEmpty()) // as adopted
                        .filter(path ->
                                files.keySet().stream().noneMatch(name -> path.equals(Kubeadm.path(program, name))))
                        .forEach(path -> findings.error(
                                "kubeadm.extraArgs." + word + "." + Shown.plain(flag),
                                Shown.quoted(path) + " is not among the files of this component",
                                "add the file to the component's kubeadm.files, and name it "
                                        + Kubeadm.path(program, "NAME"))));
    }

    private static boolean isSecret(ConfigFile file) {
        return file.content() instanceof Content.Hidden && !file.isPrivateCopy();
    }

    private static void content(String where, ConfigFile file, Findings findings) {
        var secret = findings.syntax(Remedy.SECRET_FILE);
        if (!ReadErrors.of(file).isEmpty()) {
            findings.error(
                    where,
                    Shown.plain(ReadErrors.of(file)),
                    "give the path of a readable file in UTF-8; give an empty file as a text, and other bytes as "
                            + secret);
        } else if (file.content() instanceof Content.Text text
                && (SecretRule.hasPrivateKey(text.text())
                        || KUBECONFIG.matcher(text.text()).find())) {
            findings.error(where, "the text has a private key, and plans would show it", "give it as " + secret);
        } else if (file.content() instanceof Content.Hidden hidden
                && isSecret(file)
                && hidden.secret().revealText().isBlank()) {
            findings.error(
                    where,
                    "the secret is empty",
                    "check the secret's source; if you mean an empty file, give it as plain text");
        } else if (file.content().size() >= Read.File.LIMIT) {
            findings.error(where, "the file has 1 MiB or more", "install large files on the hosts as packages");
        } else if (isSecret(file) && LineEndings.isCrlfText(file.content().inline())) {
            findings.warning(
                    where,
                    "the secret has CRLF line endings, and kha copies a secret unchanged",
                    "save it with LF, unless the CRs are part of the secret");
        }
        if (!file.mode().matches("0[0-7]{3}")) {
            findings.error(
                    where, Shown.quoted(file.mode()) + " is not a mode", "give three octal digits, such as 0644");
        }
    }
}

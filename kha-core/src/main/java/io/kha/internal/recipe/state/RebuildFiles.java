package io.kha.internal.recipe.state;

import io.kha.Cluster;
import io.kha.internal.recipe.base.EtcdFolder;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.render.Flanneld;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.render.ScriptText;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.CommandNote;
import io.kha.internal.util.Lists;
import io.kha.transport.ContainerState;
import io.kha.transport.FileState;
import io.kha.transport.Read;
import io.kha.transport.RunState;
import io.kha.transport.UnitState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a restore deletes on a host that it rebuilds. Unlike a reset it spares snapshots and their timer, the history, the CAs, the settings
 * of the operating system, and users' files in /etc/kubernetes.
 *
 * @param marked the files that the script finds by kha's first line
 * @param member the folder of etcd's data, which is moved away
 */
public record RebuildFiles(List<String> files, List<String> marked, String member) implements CommandNote.Wipe {
    private static final List<String> SPARED = List.of(
            "/etc/kubernetes/*",
            "/etc/kha",
            Names.SYSCTL,
            Names.SYSCTL_LAST,
            Names.MODULES,
            Names.NETWORK_MANAGER,
            Names.NETWORK_MANAGER_HOOK);

    /** Certificates are kept where kha cannot issue them again. */
    public static RebuildFiles of(Cluster cluster, boolean keepsCertificates) {
        var files = new ArrayList<>(ResetFiles.FILES);
        files.removeAll(SPARED);
        files.addAll(in("/etc/kha/", "apiservers etcd.env keepalived* nginx.conf"));
        files.addAll(in("/etc/kubernetes/", "admin.conf super-admin.conf bootstrap-kubelet.conf kha-* pki/rotation"));
        files.addAll(in(
                "/etc/kubernetes/manifests/",
                "etcd.yaml kube-apiserver.yaml kube-controller-manager.yaml kube-scheduler.yaml"));
        Stream.of(UnitProgram.values()).map(UnitProgram::kubeconfig).forEach(files::add);
        var pairs = Lists.concat(
                Stream.of(UnitProgram.values()).map(UnitProgram::pair).toList(),
                in(
                        PkiFiles.FOLDER,
                        "admin apiserver-*-client front-proxy-client etcd/server etcd/peer etcd/healthcheck-client"));
        if (!keepsCertificates) {
            pairs.forEach(pair -> files.addAll(List.of(pair + PkiFiles.CERTIFICATE, pair + PkiFiles.KEY)));
        }
        files.addAll(List.of(Notes.MASTER, Notes.WORKER, Notes.FILES_BEFORE, Flanneld.SUBNET, EncryptionConfig.PATH));
        files.addAll(List.of(Notes.RUNS + "*", Notes.BEFORE_KUBEADM + "*", Notes.ROTATION + "-*"));
        // All markers but that of the restore.
        files.addAll(in(Notes.UNFINISHED_PREFIX, "[^r]* r[^e]* re[^s]* resta*"));
        Stream.of(SettingGroup.values()).forEach(group -> files.add(Notes.SETTINGS + group));
        var marked = cluster.binaries().isPresent()
                ? Lists.concat(ResetFiles.MARKED_UNITS, ResetFiles.MARKED_SETTINGS)
                : List.<String>of();
        return new RebuildFiles(files, marked, EtcdFolder.path(cluster));
    }

    private static List<String> in(String prefix, String names) {
        return Stream.of(names.split(" ", -1)).map(prefix::concat).toList();
    }

    /** The functions of a reset, with these files. Old versions of bash take an empty array for unset. */
    public String functions() {
        return ResetFiles.arrays(List.of(Names.RESTORED + ".db"), files, List.of(Notes.KUBELET_ASKED))
                + ScriptText.of("reset-scope");
    }

    /** The same, and the whole reset as the function {@code wipe}. */
    public String wipe() {
        return functions() + "wipe() {\n" + ScriptText.of("reset") + "}\n";
    }

    @Override
    public Map<Read<?>, Object> answers(Collection<Read<?>> reads) {
        var gone = Pattern.compile(Lists.concat(
                                files,
                                ResetFiles.UNITS,
                                ResetFiles.UNITS.stream()
                                        .map(unit -> unit + ".d")
                                        .toList(),
                                ResetFiles.LINKS,
                                marked,
                                List.of(member, "/var/lib/kubelet/*", Notes.ETCD_FORMED, Notes.KUBELET_ASKED))
                        .stream()
                        .map(ResetFiles::regex)
                        .collect(Collectors.joining("|", "(", ")(/.*)?")))
                .asMatchPredicate();
        var answers = new HashMap<Read<?>, Object>();
        for (var read : reads) {
            switch (read) {
                case Read.File file when gone.test(file.path()) -> answers.put(read, FileState.ABSENT);
                case Read.Certificates(var path) when gone.test(path) -> answers.put(read, "");
                case Read.Unit(var name)
                when gone.test("/etc/systemd/system/" + name) -> answers.put(read, UnitState.ABSENT);
                case Read.Unit(var name)
                when name.equals(Names.KUBELET) ->
                    answers.put(read, new UnitState(true, "disabled", "inactive", "", false));
                case Read.Container _ -> answers.put(read, ContainerState.ABSENT);
                case Read.Run _ -> answers.put(read, RunState.ABSENT);
                default -> {}
            }
        }
        return answers;
    }
}

package io.kha.cli;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Puts commands and the keys of a definition's file in the place of the library's operations and setters. */
final class JavaCalls {
    /** The longer form of a call comes first. */
    private static final List<Call> ALL = List.of(
            call("a new plan of kha.plan(cluster)", "the definition again"),
            call("kha.plan(cluster, name)", "`kha apply --absent NAME`"),
            call("kha.plan(cluster)", "`kha plan`"),
            call("kha.backup(cluster, backup, \"*\")", "`kha backup FILE --survivor $1`"),
            call("kha.backup takes", "`kha backup --survivor` takes"),
            call("kha.restore(cluster, backup)", "`kha restore FILE`"),
            call(
                    "that this Kha has not read: call restore(cluster, backup) first, then apply the plan",
                    "that it does not contain: run `kha restore FILE`"),
            call("kha.undoRestore(cluster)", "`kha restore --undo`"),
            call("kha.snapshots(cluster)", "`kha snapshots`"),
            call("kha.diagnose(cluster, file)", "`kha diagnose FILE`"),
            call("kha.access(cluster)", "`kha kubeconfig FILE`"),
            call("kha.adopt(master)", "`kha adopt MASTER`"),
            call("status(cluster).certificates()", "`kha status`"),
            call("kha.rotate(cluster, Rotation.*, keys)", "`kha rotate $1 KEY..`"),
            call("kha.rotate(cluster, Rotation.*)", "`kha rotate $1`"),
            call("resetHosts(cluster, \"*\")", "`kha reset $1`"),
            call("resetHosts", "`kha reset HOST`"),
            call("resetCluster(cluster, \"*\")", "`kha reset --cluster --absent $1`"),
            call("kha.resetCluster(cluster)", "resetCluster"),
            call("kha.resetCluster", "resetCluster"),
            call("resetCluster", "`kha reset --cluster`"),
            call("apply the plan of `kha", "run `kha"),
            call("apply `kha", "run `kha"),
            call("Backup.at(file).encrypted(passphrase)", "--encryption-key FILE"),
            call("Ssh.as(user).sudo()", "--user NAME"),
            call("to Ssh.as in the program", "with --user"),
            call(
                    "tell Ssh where to reach it: .reachedAt(\"*\", \"*\")",
                    "give --ssh-config a file with `Host $1` and `HostName $2`"),
            call("Host.of(\"*\", \"*\")", "{name: $1, address: \"$2\"}"),
            call("Host.of(name, address), in YAML {", "{"),
            call(".architectures(..)", "`kha bundle --arch`"),
            call("can be written, or use another one", "can be written, or name another one with --cache"),
            call(".leaving(..)", "`leaving`"),
            call(".peerPort(..)", "`etcd.peerPort`"),
            call(".nodePrefix(..)", "`network.nodePrefix`"),
            call("Endpoint.vip(address).on(name)", "`endpoint.on`"),
            call(".on(name)", "`endpoint.on`"),
            call(".endpoint(Endpoint.nodeProxy())", "`endpoint: nodeProxy`"),
            call(".nginx(n -> n.packaged())", "`nginx: {mode: packaged}` in `endpoint`"),
            call(".etcd(Etcd.external(e -> e.image(\"*\")))", "`etcd: {image: \"$1\"}`"),
            call(".etcd(Etcd.external(e -> e.programs(folder)))", "`etcd: {programs: FOLDER}`"),
            call(".etcd(Etcd.external(e -> e.dataDir(..)))", "`etcd: {dataDir: FOLDER}`"),
            call(".etcd(Etcd.external(e -> e.*()))", "`etcd: {mode: $1}`"),
            call("Etcd.*().extraArgs(Map.of(\"*\", \"*\"))", "`extraArgs: {$2: $3}` in `etcd`"),
            call("define Etcd.external();", "remove `existing` or `stacked` from `etcd`;"),
            call("define Etcd.stacked();", "write `etcd: {stacked: true}`;"),
            call("Etcd.external().members(..)", "`etcd.members`"),
            call("Etcd.existing(e -> e.credentials(authority, certificate, key))", "in `etcd.existing`"),
            call("Etcd.existing(..)", "`etcd.existing`"),
            call(".programs(Programs.folder(..))", "`programs: {folder: FOLDER}`"),
            call(".programs(Programs.apt())", "no `programs` at all"),
            call("Programs.archive(..)", "`programs: {archive: FILE}`"),
            call("Programs.present()", "`programs: present`"),
            call(
                    ".kubeadm(k -> k.kubelet(Map.of(\"*\", false)).ignorePreflight(\"*\"))",
                    "`kubeadm: {kubelet: {$1: false}, ignorePreflight: [$2]}`"),
            call(".kubeadm(k -> k.ignorePreflight(\"*\"))", "`kubeadm: {ignorePreflight: [$1]}`"),
            call(".kubeadm(k -> k.*(..))", "`kubeadm.$1`"),
            call(".binaries(Binaries.units().signedIn(folder))", "`binaries: {signedIn: FOLDER}`"),
            call(".pki(p -> p.*(..))", "`pki.$1`"));

    private static final Pattern STAGE = Pattern.compile("(?<=`kha rotate )[A-Z_]+");

    private static final Pattern ABSENT =
            Pattern.compile("\\b(?:plan\\(cluster|restore\\(cluster,\\s+backup),\\s+(\"[\\w.\",\\s-]+)\\)");

    private record Call(Pattern java, String instead) {}

    private JavaCalls() {}

    /** A star stands for a name or a value. A status wraps its lines at spaces. */
    private static Call call(String java, String instead) {
        var regex = Pattern.quote(java).replace(" ", "\\E\\s+\\Q").replace("*", "\\E([\\w.:/@-]+)\\Q");
        return new Call(Pattern.compile(regex), instead);
    }

    static String replaced(String text) {
        var said = ABSENT.matcher(text)
                .replaceAll(names -> "--absent " + names.group(1).replaceAll("[\"\\s]", ""));
        for (var call : ALL) {
            said = call.java().matcher(said).replaceAll(call.instead());
        }
        return STAGE.matcher(said)
                .replaceAll(stage -> stage.group().toLowerCase(Locale.ROOT).replace('_', '-'));
    }
}

package io.kha.internal.recipe.state;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Kubeadm;
import io.kha.internal.adoption.StaticPod;
import io.kha.internal.model.IpFamily;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.releases.Release;
import io.kha.internal.render.BridgeCni;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.render.FeatureGates;
import io.kha.internal.render.UnitFiles;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.util.Ip;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Matches;
import io.kha.internal.util.YamlTrees;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The settings that a master runs with, from its own files. A definition may be older or newer than the cluster. */
public record RunningSettings(Seen master, Cluster cluster) {
    private static final String APISERVER = "kube-apiserver";
    private static final String MANAGER = "kube-controller-manager";
    private static final Read.File KUBELET = Read.text("/var/lib/kubelet/config.yaml");
    private static final Read.File ENVIRONMENT = Read.text("/etc/kubernetes/apiserver");
    private static final Read.File NOTES = Read.text(Notes.MASTER);
    private static final Read.File BRIDGE = Read.file(BridgeCni.PATH);
    private static final Pattern SERVER = Pattern.compile("(?m)^ *server: \"?https://([^\\s\"/]+)");

    public static List<Read<?>> reads() {
        return Lists.with(Pending.versionReads(), KUBELET, ENVIRONMENT, NOTES, BRIDGE, Roles.ADMIN);
    }

    /** Only a master from binaries has notes in its marker file. */
    public boolean binaries() {
        return !master.text(NOTES.path()).isEmpty();
    }

    /** Whether the master has an apiserver's flags at all. */
    public boolean known() {
        return !apiserver().isEmpty();
    }

    /** The text with the apiserver's flags. */
    public String apiserver() {
        return binaries()
                ? master.text(UnitProgram.APISERVER.unitPath()) + master.text(ENVIRONMENT.path())
                : master.text(Apiservers.manifest(APISERVER).path());
    }

    private Optional<String> flag(String program, String name) {
        if (!binaries()) {
            return Optional.ofNullable(StaticPod.of(master, program).flags().get(name));
        }
        // A value that systemd needs quoted is only recognized if the definition has it too.
        return Optional.ofNullable(
                        cluster.kubeadm().extraArgs(Kubeadm.Component.APISERVER).get(name))
                .filter(value -> UnitFiles.has(apiserver(), "--" + name + "=" + value, cluster))
                .or(() -> first(Pattern.compile("--" + name + "=([^\\s\"']+)"), apiserver()));
    }

    private static Optional<String> first(Pattern pattern, String text) {
        return Matches.of(pattern, text).findFirst();
    }

    private Optional<String> noted(String setting) {
        return first(Pattern.compile("(?m)^" + setting + "=(.+)$"), master.text(NOTES.path()));
    }

    /** Where the host has the file with which the apiserver decrypts. */
    public Optional<String> encryptionFile() {
        return flag(APISERVER, EncryptionConfig.FLAG)
                .or(() -> flag(APISERVER, "experimental-" + EncryptionConfig.FLAG))
                .filter(path -> !path.isEmpty())
                .map(path -> binaries() ? path : StaticPod.of(master, APISERVER).onHost(path));
    }

    /** The apiserver's flags that decide which kinds it serves. */
    public List<String> flagsOfKinds() {
        return Stream.of(FeatureGates.FLAG, "runtime-config")
                .flatMap(name -> flag(APISERVER, name).map(value -> "--" + name + "=" + value).stream())
                .toList();
    }

    /** What the keys of Kubernetes' objects begin with in etcd. */
    public String etcdPrefix() {
        return etcdPrefix(flag(APISERVER, "etcd-prefix"));
    }

    /** The same for a cluster that runs as it is defined. */
    public static String definedEtcdPrefix(Cluster cluster) {
        return etcdPrefix(Optional.ofNullable(
                cluster.kubeadm().extraArgs(Kubeadm.Component.APISERVER).get("etcd-prefix")));
    }

    private static String etcdPrefix(Optional<String> flag) {
        return ("/" + flag.orElse("registry")).replaceAll("/+", "/").replaceFirst("/$", "");
    }

    public String version() {
        return Pending.runningVersion(master, cluster)
                .orElse(cluster.kubernetes().toString());
    }

    public String endpoint() {
        // The kubeconfigs of early releases of kubeadm name the master itself.
        var admin = Optional.ofNullable(master.get(Roles.ADMIN).secret())
                .filter(_ -> Release.of(cluster).joins());
        return noted("endpoint")
                .or(() -> admin.flatMap(file -> first(SERVER, file.revealText())))
                .orElse(cluster.endpoint().hostPort());
    }

    public String serviceSubnet() {
        return subnet(
                noted("serviceSubnet"),
                known() ? APISERVER : MANAGER, // kubeadm gives the flag to both
                known() ? Kubeadm.Component.APISERVER : Kubeadm.Component.CONTROLLER_MANAGER,
                "service-cluster-ip-range",
                IpFamily.serviceSubnets(cluster));
    }

    /** As {@link Cni#toString}. A host tells only whether it has kha's bridge; other networks are objects in the snapshot. */
    public String network() {
        var notes = noted("network").map(text -> text.split(" ", -1));
        var defined = cluster.network().name();
        var kind = master.get(BRIDGE).exists()
                ? "bridge"
                : notes.map(words -> words[0])
                        .filter(noted ->
                                !noted.equalsIgnoreCase(cluster.network().kind().name()))
                        .orElse(cluster.network().kind() == Cni.Kind.BRIDGE ? "none" : defined);
        var pods = subnet(
                notes.map(words -> words[1]),
                MANAGER,
                Kubeadm.Component.CONTROLLER_MANAGER,
                "cluster-cidr",
                IpFamily.podSubnets(cluster));
        return (kind + " " + pods).strip();
    }

    /** A flag that the definition overrides with the same value says nothing about the setting behind it. */
    private String subnet(
            Optional<String> noted, String program, Kubeadm.Component component, String name, String defined) {
        return (binaries()
                        ? noted
                        : flag(program, name)
                                .filter(value -> !value.equals(
                                        cluster.kubeadm().extraArgs(component).get(name))))
                .filter(value -> !Ip.canonicalNetworks(value).equals(defined))
                .map(Ip::canonicalNetworks)
                .orElse(defined);
    }

    public String dnsDomain() {
        return noted("dnsDomain")
                .or(() -> YamlTrees.ifReadable(master.text(KUBELET.path())).stream()
                        .map(document -> document.path("clusterDomain"))
                        .filter(JsonNode::isString)
                        .map(JsonTrees::asText)
                        .filter(domain ->
                                !domain.equals(cluster.kubeadm().kubelet().get("clusterDomain")))
                        .findFirst())
                .orElse(cluster.dnsDomain());
    }
}

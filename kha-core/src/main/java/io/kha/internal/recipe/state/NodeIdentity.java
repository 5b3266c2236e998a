package io.kha.internal.recipe.state;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.pki.CertificateText;
import io.kha.internal.pki.LeafCheck;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.HostAddresses;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.KubeadmSettings;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.render.UnitFiles;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Matches;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells which node or etcd member a host's files make it. If that is not the definition's name, the host is a clone, or the definition renames it. */
public final class NodeIdentity {
    public static final Read.Certificates PEER = new Read.Certificates(PkiFiles.ETCD_PEER + PkiFiles.CERTIFICATE);

    private static final Pattern FLAG = Pattern.compile("--hostname-override=([\\w.-]+)");

    private NodeIdentity() {}

    public static List<Read.File> reads(Cluster cluster) {
        return cluster.binaries().isPresent()
                ? List.of(Read.text(UnitFiles.flagFile(UnitProgram.KUBELET, cluster)))
                : List.of(Read.text(Names.JOIN_DOCUMENT), Read.text(Names.INIT_DOCUMENT));
    }

    /** All that {@link #isClone} may read of the clone and of the original. */
    public static List<Read<?>> cloneReads(Cluster cluster) {
        return Lists.concat(
                List.of(Roles.KUBELET, Read.file(Notes.ETCD_FORMED), PEER, HostAddresses.READ),
                reads(cluster),
                cluster.etcd().isStacked() ? List.of() : MemberFlag.reads(cluster));
    }

    /** The name under which the host has joined; empty if it is neither a node nor an external etcd member, or if that is unknown. */
    private static Optional<String> name(Seen seen, Cluster cluster) {
        try {
            return Known.asked(() -> readName(seen, cluster)).flatMap(name -> name);
        } catch (UnknownRead u) {
            throw u.with(cloneReads(cluster)); // no step declares the reads of the original
        }
    }

    private static Optional<String> readName(Seen seen, Cluster cluster) {
        if (!seen.get(Roles.KUBELET).exists()) {
            if (cluster.etcd().isStacked() || !seen.file(Notes.ETCD_FORMED).exists()) {
                return Optional.empty();
            }
            return MemberFlag.all(seen, cluster)
                    .filter(flag ->
                            flag.key().equalsIgnoreCase("name") && !flag.value().isEmpty())
                    .map(MemberFlag::value)
                    .findFirst();
        }
        return reads(cluster).stream()
                .map(file -> seen.text(file.path()))
                .flatMap(text -> cluster.binaries().isPresent()
                        ? Matches.of(FLAG, text)
                        : KubeadmSettings.nodeName(text).stream())
                .findFirst();
    }

    private static Optional<String> otherName(Host host, Fleet fleet) {
        return name(fleet.advisory().seen(host), fleet.cluster()).filter(node -> !node.equals(host.name()));
    }

    /** Whether a host has the files of a node or member that another machine still is. */
    public static boolean isClone(Host host, Fleet fleet) {
        return otherName(host, fleet)
                .filter(node -> isCloneOf(node, host, fleet.advisory()))
                .isPresent();
    }

    /** A host with etcd's certificate for its own address is a real member with a wrong name or a copied file. Wiping it would cost a vote. */
    private static boolean isCloneOf(String node, Host host, Fleet fleet) {
        return isElsewhere(node, host, fleet)
                && Known.asked(() -> !peerNames(fleet.seen(host)).contains(host.address()))
                        .orElse(false);
    }

    /** The names and addresses in the peer certificate of a host's etcd member. */
    public static List<String> peerNames(Seen seen) {
        return CertificateText.readable(seen.get(PEER)).isEmpty()
                ? List.of()
                : LeafCheck.names(seen.get(PEER)).stream().map(Ip::canonical).toList();
    }

    /** Asks the definition's host of that name. Without it, a Node that is Ready at another machine's address tells. */
    private static boolean isElsewhere(String node, Host host, Fleet fleet) {
        var cluster = fleet.cluster();
        boolean defined = fleet.answering(Where.withLeaving(cluster)).stream()
                .filter(other -> other.name().equals(node))
                .flatMap(other -> name(fleet.seen(other), cluster).stream())
                .anyMatch(node::equals);
        return defined || Known.asked(() -> runsElsewhere(node, host, fleet)).orElse(false);
    }

    private static boolean runsElsewhere(String node, Host host, Fleet fleet) {
        var own = HostAddresses.of(fleet.seen(host).get(HostAddresses.READ)).others();
        return Stream.ofNullable(ApiLists.nodes(fleet).get(node))
                .filter(ApiLists::isReady)
                .map(ApiLists::addresses)
                .anyMatch(its -> !its.contains(host.address()) && Collections.disjoint(its, own));
    }

    /** Refuses a host whose files are those of another node than the definition's. */
    public static Optional<Decision> refusal(Host host, Fleet fleet) {
        return otherName(host, fleet)
                .filter(_ -> isNode(host, fleet) || isClone(host, fleet))
                .flatMap(node -> refusal(host, node, fleet));
    }

    private static boolean isNode(Host host, Fleet fleet) {
        return fleet.advisory().seen(host).get(Roles.KUBELET).exists();
    }

    /** The same for a caller that has read the node's name. */
    public static Optional<Decision> refusal(Host host, String node, Fleet fleet) {
        if (node.equals(host.name())) {
            return Optional.empty();
        }
        return Optional.of(
                isCloneOf(node, host, fleet.advisory())
                        ? Reported.refused(
                                fleet,
                                host.name(),
                                "the host is a clone of the " + (isNode(host, fleet) ? "node " : "etcd member ") + node
                                        + ", and has its credentials",
                                Remedies.of(
                                        Remedy.RESET_HOST.run(host.name()).on(host),
                                        ", which wipes only the clone, then ",
                                        Remedy.RETRY))
                        : Reported.refused(
                                fleet,
                                host.name(),
                                "the host is already the node " + node + ", and a node cannot be renamed",
                                Remedies.of(
                                                "keep the name: ",
                                                Remedy.HOST
                                                        .of(node, host.address())
                                                        .on(host))
                                        .or(
                                                "or first apply a definition that has that host, under that name, only in ",
                                                Remedy.LEAVING.mention(),
                                                ", and then this one")));
    }
}

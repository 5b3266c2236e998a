package io.kha.internal.recipe.network;

import inet.ipaddr.IPAddress;
import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.recipe.base.HostAddresses;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.etcdmember.QuorumWait;
import io.kha.internal.recipe.runtime.ImageMirrors;
import io.kha.internal.render.DockerSettings;
import io.kha.internal.render.Flanneld;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Moves Docker's bridge into the subnet that flanneld has leased for the host. */
public final class DockerBridge extends FixedReadsStep implements Reviewer {
    static final Read.File SUBNET = Read.text(Flanneld.SUBNET);

    /** The settings of the bridge that the host had, for a reset. */
    private static final String BEFORE = "/etc/docker/kha-bridge-before.json";

    /** Docker does not start if a setting is both a flag and in its file. Asked late, because an apply may first start Docker. */
    private static final Read.Command PROXY_FLAG =
            Read.passing("pgrep", "-f", "^[^ ]*dockerd.* --userland-proxy(=| |$)");

    /** For the warning alone, so it is read with the rest. */
    private static final Read.Command PROXY_OFF =
            Read.passing("pgrep", "-f", "^[^ ]*dockerd.* --userland-proxy=false( |$)");

    /** Docker sets this to 1 when it starts without its proxy, and never back. So 0 shows a missing restart, and 1 proves nothing. */
    private static final Read.Sysctl LOOPBACK_ROUTING = new Read.Sysctl("net.ipv4.conf.docker0.route_localnet");

    private static final Unfinished UNFINISHED = new Unfinished("docker-bridge");
    private static final Pattern LEASE = Pattern.compile("(?m)^FLANNEL_SUBNET=([\\d./]+)\\s+FLANNEL_MTU=(\\d{1,5})$");

    public DockerBridge() {
        super(
                StepId.BINARIES_DOCKER_BRIDGE,
                "Docker's bridge is in the host's subnet",
                List.of(
                        SUBNET,
                        Read.text(DockerSettings.PATH),
                        HostAddresses.READ,
                        UNFINISHED.read(),
                        PROXY_OFF,
                        LOOPBACK_ROUTING));
    }

    /** The address of the host's bridge, with its prefix length. */
    static Optional<IPAddress> address(Seen seen) {
        return HostAddresses.of(seen.get(HostAddresses.READ)).all().stream()
                .filter(own -> own.device().equals("docker0") && own.address().isIPv4())
                .map(HostAddresses.Own::address)
                .findFirst();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var lease = LEASE.matcher(seen.text(SUBNET.path()));
        if (!lease.find()) {
            throw new UnknownRead(
                    seen.host(), SUBNET, UnknownRead.Why.UNSETTLED, "flanneld has written no subnet; restart flanneld");
        }
        var settings = DockerSettings.read(seen.text(DockerSettings.PATH));
        if (settings.isEmpty()) {
            return ImageMirrors.notJson(seen);
        }
        var ops = new ArrayList<Op>();
        if (!settings.get().has("bip", lease.group(1)) || !settings.get().has("mtu", lease.group(2))) {
            ops.addAll(kept(seen, fleet.cluster()));
            // Only the first change saves the host's own setting.
            var next = isOurs(settings.get(), fleet.cluster())
                            || seen.get(PROXY_FLAG).ok()
                    ? settings.get()
                    : settings.get().withHairpin();
            ops.add(NeededOps.rewritten(
                    seen, DockerSettings.PATH, next.withBridge(lease.group(1), Integer.parseInt(lease.group(2)))));
        }
        if (ops.isEmpty()
                && !seen.get(UNFINISHED.read()).exists()
                && address(seen).equals(Ip.interfaceAddress(lease.group(1)))) {
            return Decision.satisfied();
        }
        ops.add(restart(seen, fleet));
        return Decision.change(
                "the bridge lacks " + lease.group(1) + " or the MTU " + lease.group(2), UNFINISHED.around(ops));
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        var file = (Op.WriteFile) NeededOps.rewritten(seen, DockerSettings.PATH, "");
        return Decision.change(
                "flanneld has no subnet yet",
                UNFINISHED.around(Lists.concat(
                        kept(seen, fleet.cluster()),
                        List.of(
                                new Op.WriteFile(
                                        file.path(),
                                        file.mode(),
                                        file.owner(),
                                        new Content.Later(
                                                "bip, mtu, ip-masq and userland-proxy for the host's subnet")),
                                restart(seen, fleet)))));
    }

    @Override
    public Review review() {
        return new Review(Topic.NETWORK, plan -> withoutHairpin(plan.fleet().advisory()));
    }

    /** Only a warning, because the correction restarts Docker, which stops all pods of the node. */
    private static List<Diagnostic> withoutHairpin(Fleet fleet) {
        if (!Flanneld.isUsed(fleet.cluster())) {
            return List.of();
        }
        var nodes = fleet.answering(Where.nodes(fleet.cluster())).stream()
                .filter(node -> Known.asked(() -> usesProxy(fleet.seen(node), fleet.cluster()))
                        .orElse(false))
                .map(Host::name)
                .toList();
        return nodes.isEmpty()
                ? List.of()
                : List.of(
                        Diagnostic.warning(
                                String.join(", ", nodes),
                                "a pod cannot reach itself through a Service, because Docker's userland-proxy is on",
                                "on one node after the other: drain it, turn the proxy off, restart Docker, and uncordon the node. If `pgrep -a dockerd` shows the flag `--userland-proxy`, change it to `--userland-proxy=false`, and run `systemctl daemon-reload` before the restart. Otherwise set `\"userland-proxy\": false` in "
                                        + DockerSettings.PATH
                                        + ", without quotes around false. Docker does not start with both the flag and the setting. If one of them is already false, only the restart is missing"));
    }

    private static boolean usesProxy(Seen seen, Cluster cluster) {
        boolean awaitsRestart = seen.get(LOOPBACK_ROUTING).equals("0")
                && !seen.get(UNFINISHED.read()).exists(); // or else the plan restarts Docker
        return DockerSettings.read(seen.text(DockerSettings.PATH))
                        .filter(settings -> isOurs(settings, cluster) && (!settings.hasHairpin() || awaitsRestart))
                        .isPresent()
                && !seen.get(PROXY_OFF).ok();
    }

    private static IPAddress pods(Cluster cluster) {
        return Ip.network(cluster.network().podSubnet()).orElseThrow();
    }

    /** A bridge among the pods' addresses is kha's already. */
    private static boolean isOurs(DockerSettings settings, Cluster cluster) {
        return Ip.interfaceAddress(settings.bip())
                .filter(pods(cluster)::contains)
                .isPresent();
    }

    private static List<Op> kept(Seen seen, Cluster cluster) {
        return DockerSettings.read(seen.text(DockerSettings.PATH))
                .filter(settings -> !isOurs(settings, cluster))
                .map(DockerSettings::bridge)
                .map(text -> List.<Op>of(NeededOps.written(BEFORE, "0644", Content.of(text))))
                .orElse(List.of());
    }

    private static Op restart(Seen seen, Fleet fleet) {
        return QuorumWait.in(HostScript.of("docker-bridge"), seen.host(), fleet.cluster())
                .detached(Duration.ofMinutes(5), Map.of());
    }

    /** A reset would leave kha's bridge in a file that it cannot edit, and delete the copy of the host's own settings. */
    public static Optional<Decision> undoRefusal(Seen seen, Cluster cluster) {
        return Flanneld.isUsed(cluster)
                        && DockerSettings.read(seen.text(DockerSettings.PATH)).isEmpty()
                ? Optional.of(ImageMirrors.notJson(seen))
                : Optional.empty();
    }

    /** Gives Docker its own bridge again, for a reset. Docker forgets the old subnet only by a start without a bridge. */
    public static List<Op> undo(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (!Flanneld.isUsed(cluster)) {
            return List.of();
        }
        var now = fleet.advisory().seen(seen.host());
        var before = now.text(BEFORE);
        var ops = DockerSettings.read(seen.text(DockerSettings.PATH))
                .filter(settings -> settings.has("bridge", "none")
                        || isOurs(settings, cluster)
                        || address(seen).filter(pods(cluster)::contains).isPresent())
                .map(settings -> List.of(
                        NeededOps.rewritten(seen, DockerSettings.PATH, settings.bridgeOff()),
                        restart(seen, fleet),
                        NeededOps.rewritten(seen, DockerSettings.PATH, settings.withBridgeOf(before)),
                        restart(seen, fleet)))
                .orElseGet(() -> lostBridge(seen) ? List.of(restart(seen, fleet)) : List.of());
        return now.get(Read.text(BEFORE)).exists() ? Lists.with(ops, new Op.Remove(BEFORE)) : ops;
    }

    /** Whether a reset was interrupted before its last restart. */
    private static boolean lostBridge(Seen seen) {
        return !seen.text(DockerSettings.PATH).isEmpty() && address(seen).isEmpty();
    }
}

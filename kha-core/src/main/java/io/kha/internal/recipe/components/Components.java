package io.kha.internal.recipe.components;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Rotation;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.pki.LeafFiles;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The programs of a master's control plane, and those of a node. A step restarts them through this type, and need not know how they run.
 *
 * <p>Before a master's apiserver goes, the apiservers of all other masters must be ready. The exception is a master that is down until the
 * same work has had its turn there, because that wait would never end. Such a master is not waited for, and does not ask the others. It
 * has expired certificates, an apiserver that fails with its present settings, or an interrupted restart, which may have left its kubeconfig
 * unusable.
 */
public sealed interface Components permits StaticPods, Units {
    /**
     * A stage of a rotation.
     *
     * @param makes the answers that the stage changes on a host
     */
    record NewKeys(Rotation stage, Set<Rotation.Key> keys, Map<Read<?>, Object> makes) {
        boolean contains(Rotation.Key key) {
            return keys.contains(key);
        }

        /** A call of a script that takes the stage and the keys. */
        public HostScript script(String name, Host host, Cluster cluster) {
            return HostScript.of(
                            name,
                            word(stage),
                            keys.stream().sorted().map(NewKeys::word).collect(Collectors.joining(",")))
                    .restarting(host, cluster);
        }

        /** How a stage or a key is written. */
        public static String word(Enum<?> constant) {
            return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    static Components of(Cluster cluster) {
        return cluster.binaries().isPresent() ? new Units(cluster) : new StaticPods(cluster);
    }

    /** Restarts the apiserver with the settings that it has. */
    Op restartApiserver(Host master);

    /** Restarts programs with the keys and certificates of a stage of a rotation, and waits until each works. */
    List<Op> rotate(List<UnitProgram> programs, NewKeys keys, Seen seen, Fleet fleet);

    /** The certificates of a host's programs that kha issues itself. */
    List<LeafFiles> certificates(Host host);

    /** Restarts the programs of a node with the keys of a stage of a rotation, and waits until the node reports. */
    List<Op> rotateNode(NewKeys keys, Seen seen, Fleet fleet);

    /** Whether a node's kubelet has another version than the definition. */
    boolean hasOtherKubelet(Seen seen, Fleet fleet);

    /** Gives a drained node the kubelet of the definition's version. */
    List<Op> upgradeNode(Seen seen, Fleet fleet);

    /** The reads for {@link #rotate}. */
    List<Read<?>> reads(Scope scope);

    /** The units that run Kubernetes on a host, in the order in which they stop. */
    List<String> units(Host host);

    /** Ends the programs of a master that would outlive these units. */
    List<Op> end();

    /** A master's turn: waits for the others, does work that restarts the apiserver, and waits until that is ready. */
    static List<Op> inTurn(Unfinished marker, List<Op> work, Seen seen, Fleet fleet) {
        return inTurn(marker, work, seen, fleet, _ -> false);
    }

    /** The same for work that brings back masters that are down. */
    static List<Op> inTurn(Unfinished marker, List<Op> work, Seen seen, Fleet fleet, Predicate<Host> down) {
        var interrupted = seen.get(marker.read()).exists();
        var ops = new ArrayList<>(work);
        ops.add(Apiservers.awaitReady(seen.host(), fleet.cluster()));
        var others = awaitOthers(seen, fleet, down.or(master -> interrupted && master.equals(seen.host())));
        return Lists.concat(others, marker.around(ops));
    }

    /** Only the wait for the others, for work that stays unfinished also on a master that is whole: a blocked drain, a setting taken back. */
    static List<Op> awaitOthers(Seen seen, Fleet fleet) {
        return awaitOthers(seen, fleet, _ -> false);
    }

    /** The same for work that brings back masters that are down. */
    static List<Op> awaitOthers(Seen seen, Fleet fleet, Predicate<Host> down) {
        var masters = Apiservers.existing(fleet);
        var own = masters.indexOf(seen.host()); // earlier masters have had their turn
        return down.test(seen.host())
                ? List.of()
                : masters.stream()
                        .filter(master ->
                                masters.indexOf(master) < own || !master.equals(seen.host()) && !down.test(master))
                        .map(master -> Apiservers.awaitReady(master, fleet.cluster()))
                        .toList();
    }
}

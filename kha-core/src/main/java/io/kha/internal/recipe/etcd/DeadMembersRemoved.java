package io.kha.internal.recipe.etcd;

import io.kha.Host;
import io.kha.internal.adoption.NodeFiles;
import io.kha.internal.model.ReadyWorkloads;
import io.kha.internal.objects.LiveObjects;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.EtcdMembership;
import io.kha.internal.recipe.etcdmember.Etcdctl;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.recipe.etcdmember.SurvivingMembers;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.remedy.Retry;
import io.kha.internal.render.ContainerdConfig;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import io.kha.transport.RunState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Removes dead members from a stacked etcd, because kubeadm neither joins nor upgrades a master beside them: leaving hosts whose member does not serve,
 * and the former selves of masters that were installed anew, also at another address, or whose join failed. The first member that stays does it.
 */
public final class DeadMembersRemoved extends NamedStep implements MaintenanceStep {
    private static final Read.Run JOIN = new Read.Run(Names.JOIN_RUN);

    public DeadMembersRemoved() {
        super(StepId.STACKED_DEAD_MEMBERS, "dead members are removed from etcd");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var member = EtcdMember.of(scope);
        return List.of(member.membersRead(), Read.file(member.data()), JOIN, StackedEtcd.MANIFEST);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var member = EtcdMember.of(seen.host(), fleet);
        var voters = Apiservers.existing(fleet).stream()
                .filter(m -> fleet.seen(m).file(member.data()).exists())
                .toList();
        if (voters.indexOf(seen.host()) != 0) {
            return Decision.satisfied();
        }

        var bare = fleet.answering(cluster.masters()).stream()
                .filter(m -> isBare(fleet.seen(m), member.data()))
                .toList();
        var gone = Stream.concat(
                        bare.stream(), cluster.leaving().stream().filter(host -> !EtcdMember.isLive(host, fleet)))
                .toList();
        if (gone.isEmpty()) {
            return Decision.satisfied();
        }
        var own = member.membership(seen);
        // This host's member may be one that an earlier step repairs.
        var list = own.known() ? own : EtcdJoined.membership(voters, fleet);
        if (!list.known() && voters.stream().anyMatch(voter -> lacksFiles(voter, fleet))) {
            return Reported.postponed(
                    fleet,
                    "etcd has no quorum until this plan has written lost files",
                    Remedies.of("then apply ", Remedy.NEW_PLAN));
        }
        if (!list.known()) {
            return Reported.refused(
                    fleet,
                    seen.host().name(),
                    "hosts are to join or leave, but etcd does not return its member list",
                    SurvivingMembers.remedy(fleet));
        }
        var refusal = list.joinRefusal(fleet);
        if (!bare.isEmpty() && refusal.isPresent()) {
            return refusal.get();
        }
        var dead = new LinkedHashMap<String, Host>();
        gone.stream()
                .filter(host -> list.mayHave(host, cluster))
                .forEach(host -> dead.put(EtcdMembership.peer(host, cluster), host));
        for (var master : bare) {
            var former = list.otherUrls().get(master.name());
            if (former != null && ReadyWorkloads.isReady(Repairs.node(master, fleet))) {
                return Retry.after(Decision.refused(
                        master.name(),
                        "the host at " + master.address()
                                + " has nothing of the cluster installed, but a master of that name is Ready, with its etcd member at "
                                + former,
                        "correct the address; or switch the former host off, and plan again after a minute"));
            }
            Optional.ofNullable(former).ifPresent(url -> dead.putIfAbsent(url, master));
        }

        var etcdctl = Etcdctl.of(cluster, fleet.inventory());
        return Decision.of(
                "the members of " + dead.values() + " are dead",
                dead.keySet().stream()
                        .flatMap(
                                peer -> Stream.of(etcdctl.awaitHealthy(voters), etcdctl.change("remove", peer, voters)))
                        .toList());
    }

    private static boolean lacksFiles(Host member, Fleet fleet) {
        var now = fleet.advisory().seen(member);
        var runtime = Read.text(ContainerdConfig.PATH);
        var files = Stream.of(StackedEtcd.MANIFEST, Roles.KUBELET, Read.text(NodeFiles.KUBELET_PATH));
        var credentials = Stream.of("ca.crt", "server.crt", "server.key", "peer.crt", "peer.key")
                .map(name -> Read.file(PkiFiles.FOLDER + "etcd/" + name))
                .toList();
        LiveObjects.ask(credentials, now);
        return Stream.concat(files, credentials.stream())
                        .anyMatch(file -> !now.get(file).exists())
                || (!now.get(runtime).exists()
                        && fleet.seen(member).get(runtime).exists());
    }

    private static boolean isBare(Seen master, String data) {
        return !master.file(data).exists()
                && !master.get(StackedEtcd.MANIFEST).exists()
                && master.get(JOIN).status() != RunState.Status.RUNNING;
    }
}

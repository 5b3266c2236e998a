package io.kha.internal.recipe.foreign;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.Kubeadm.Component;
import io.kha.internal.adoption.Neighbours;
import io.kha.internal.adoption.StaticPod;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.state.Providers;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.HostsFile;
import io.kha.internal.render.OwnUrls;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds what an apiserver cuts off when it listens only on its master's address. kha and its nginx use that address. */
public final class BoundApiservers {
    private BoundApiservers() {}

    /**
     * Refuses to bind an apiserver that now answers there. For a new master or endpoint it only warns, because a proxy that kha
     * does not know may share the port.
     */
    public static List<Diagnostic> problems(Draft plan) {
        var fleet = plan.fleet();
        var value = fleet.cluster().kubeadm().extraArgs(Component.APISERVER).getOrDefault(OwnUrls.BIND, "");
        var problems = new ArrayList<Diagnostic>();
        for (var master : fleet.answering(fleet.cluster().masters())) {
            if (!OwnUrls.on(master, value).equals(master.address())) {
                continue;
            }
            var steps = plan.steps().stream()
                    .filter(step -> step.host().equals(master.name()))
                    .toList();
            var former = Providers.ofFormer(fleet);
            var now = fleet.advisory().seen(master);
            var pod = Known.asked(() -> StaticPod.of(now, "kube-apiserver").flags())
                    .filter(flags -> !flags.isEmpty());
            boolean binds = Trait.SETS_CONTROL_PLANE.isAmong(steps)
                    && pod.filter(flags -> !master.address().equals(flags.get(OwnUrls.BIND)))
                            .isPresent();
            if (binds) { // the nodes move to another endpoint only afterwards
                cutOff(master, former.orElse(Providers.of(fleet)), fleet)
                        .ifPresent(what -> problems.add(Reported.error(fleet, master.name(), what, remedies())));
            }
            if (former.isPresent() || (pod.isEmpty() && Trait.RUNS_KUBEADM.isAmong(steps))) {
                cutOff(master, Providers.of(fleet), fleet)
                        .ifPresent(what -> problems.add(Reported.warning(fleet, master.name(), what, remedies())));
            }
        }
        return problems;
    }

    private static Remedies remedies() {
        return Remedies.of(
                        "remove the apiserver's bind-address",
                        Remedies.remove("kubeadm.extraArgs.apiserver.bind-address"))
                .or("or first move the cluster to an endpoint with a proxy, such as ", Remedy.ANY_VIP.mention());
    }

    private static Optional<Diagnostic> cutOff(Host master, Providers providers, Fleet fleet) {
        providers.ask();
        return Known.asked(() -> lost(master, providers, fleet.advisory()))
                .flatMap(where -> where)
                .map(where -> Diagnostics.of("the apiserver would not answer " + where)
                        .withDetail(", ", "because its bind-address is the master's own address"));
    }

    private static Optional<String> lost(Host master, Providers providers, Fleet now) {
        var endpoint = providers.endpoint();
        int port = now.cluster().kubeadm().bindPort();
        var provider = providers.at(master);
        var backends = provider.map(Providers.Provider::backends).orElse(List.of());
        if (endpoint.port() == port) {
            var named = HostsFile.resolve(now.seen(master).text(Names.ETC_HOSTS), endpoint.address());
            if (endpoint.isLocal() || (!named.isEmpty() && named.stream().allMatch(Ip::isLoopback))) {
                return Optional.of("on loopback, where the host reaches the endpoint " + endpoint.hostPort());
            }
            if (provider.isPresent() && backends.isEmpty() && !providers.owns(master)) {
                return Optional.of("at the endpoint " + endpoint.hostPort());
            }
        }
        if (backends.stream().anyMatch(Ip::isLoopback)) {
            return Optional.of("on loopback, where HAProxy reaches it");
        }
        // kube-vip's usual manifest gives the name kubernetes a loopback address, for the leader election.
        return provider.stream()
                .flatMap(_ -> Neighbours.of(now.seen(master)).pods().stream())
                .filter(providers::isKubeVip)
                .filter(pod -> Lists.stream(pod.at("/spec/hostAliases"))
                        .anyMatch(alias -> Ip.isLoopback(asText(alias.path("ip")))))
                .flatMap(pod -> Lists.stream(pod.at("/spec/containers/0/env")))
                .filter(it -> asText(it.path("name")).equals("port")
                        && it.path("value").asInt(0) == port)
                .map(_ -> "on loopback, where kube-vip reaches it")
                .findFirst();
    }
}

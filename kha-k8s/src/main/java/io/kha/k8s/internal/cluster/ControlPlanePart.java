package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.Leader;
import io.kha.internal.objects.AddressUser;
import io.kha.internal.objects.Doc;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.HealthPart;
import io.kha.internal.step.StatusValues;
import io.kha.internal.util.Lists;
import io.kha.k8s.internal.json.Pods;
import io.kha.step.Seen;
import io.kha.transport.ApiAnswer;
import java.util.List;
import java.util.Optional;

/** Reads whether the endpoint answers, which addresses essential workloads use, and on which masters the apiserver and the controllers' pods are ready. */
final class ControlPlanePart extends ApiPart implements HealthPart {
    @Override
    List<String> paths(Cluster cluster) {
        var servers = Lists.concat(
                new EndpointAnswers().paths(cluster),
                cluster.masters().size() > 1 ? AddressUser.PATHS : List.<String>of());
        return cluster.binaries().isPresent() ? servers : Lists.with(servers, Pods.PATH, KubeProxyEndpoint.CONFIG_MAP);
    }

    @Override
    void addFromApi(Seen api, Fleet fleet, StatusValues status) {
        var cluster = fleet.cluster();
        if (!cluster.endpoint().isLocal()) { // the proxy of one node says nothing of the others
            count(ENDPOINT, cluster.endpoint().address(), api.api(EndpointAnswers.endpoint(cluster)), status);
        }
        for (var master : cluster.masters()) {
            var answer = api.api(EndpointAnswers.own(master, cluster));
            status.host(master.name()).apiserver = Optional.of(answer.found());
            count(APISERVER, master.name(), answer, status);
        }
        if (cluster.binaries().isEmpty()) {
            var ready = Pods.of(api).onlyReady();
            for (var master : cluster.masters()) {
                for (var component : List.of(Leader.CONTROLLER_MANAGER, Leader.SCHEDULER)) {
                    var pod = ready.named("kube-" + component + "-" + master.name());
                    status.instance(component, master.name(), pod.isPresent());
                }
            }
            // A move of the endpoint reaches kube-proxy last.
            Doc.object(api, KubeProxyEndpoint.CONFIG_MAP).stream()
                    .flatMap(map -> new KubeProxyConfig(map).servers().stream())
                    .filter(server -> !server.equals(KubeProxyEndpoint.server(cluster)))
                    .forEach(server ->
                            status.instance(PROXY_ENDPOINT, server.replaceAll("^https://\\[?|]?:\\d+/?$", ""), true));
        }
        for (var user : cluster.masters().size() > 1 ? AddressUser.essential(api) : List.<AddressUser>of()) {
            user.masters(cluster.masters(), cluster.endpoint().address())
                    .orElse(List.of())
                    .forEach(master -> status.instance(MASTERS_OF + user.name(), master.name(), true));
        }
    }

    /** A server that refuses kha's login may well serve others. */
    private static void count(String component, String name, ApiAnswer answer, StatusValues status) {
        if (answer.status() != 401 && answer.status() != 403) {
            status.instance(component, name, answer.found());
        }
    }
}

package io.kha.internal.checks;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Chart;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.NodeProxy;
import io.kha.internal.model.ChartValues;
import io.kha.internal.model.Draft;
import io.kha.internal.model.IpFamily;
import io.kha.internal.model.NetworkChart;
import io.kha.internal.model.NetworkValues;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.userfiles.ReadErrors;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * Holds the values of Cilium's and Calico's charts against the definition. What contradicts it is refused for a network that is given by
 * name. For the user's own chart it is a warning, because such a cluster may have been running for years.
 */
final class NetworkChartCheck implements Check {
    @Override
    public void check(Draft draft, Findings findings) {
        var network = draft.network();
        var endpoint = draft.effectiveEndpoint();
        if (network == null
                || endpoint.isEmpty()
                || IpFamily.of(draft).stream()
                        .anyMatch(it -> Ip.network(it.podSubnet()).isEmpty())) {
            return; // other checks tell
        }
        for (var chart : Lists.only(Chart.class, network.addons())) {
            NetworkChart.of(chart)
                    .filter(_ -> ReadErrors.of(chart).isEmpty())
                    .map(project -> new Checked(project, chart, network, endpoint.get(), draft, findings))
                    .filter(checked -> checked.isNamed() || !checked.isNewerThanKnown())
                    .ifPresent(Checked::check);
        }
    }

    private record Checked(
            NetworkChart project, Chart chart, Cni network, Endpoint endpoint, Draft draft, Findings findings) {
        boolean isNamed() {
            return NetworkChart.named(network.name()).isPresent();
        }

        /** The values of such a chart may have other names and meanings, so the user's own gets no advice. */
        boolean isNewerThanKnown() {
            return NetworkChart.version(chart)
                    .filter(it -> it.compareTo(project.oldest()) > 0 && !project.knows(it))
                    .isPresent();
        }

        String where() {
            return AddonCheck.place(network, chart) + ".values";
        }

        void check() {
            JsonNode values = ChartValues.given(chart, endpoint, network.podSubnet());
            for (var wanted : NetworkValues.of(project, values, draft)) {
                var given = isNamed()
                        ? ChartValues.at(values, wanted.path())
                        : NetworkValues.effective(values, wanted.path());
                if (!wanted.setting().isEmpty()
                        && !(isNamed() && given.isMissingNode())
                        && !asText(given).equals(asText(wanted.value()))) {
                    report(
                            wanted.path() + " is " + (given.isMissingNode() ? "not set" : Shown.plain(given.toString()))
                                    + ", but the definition's " + wanted.setting() + " needs " + wanted.value(),
                            wanted.path());
                }
            }
            NetworkValues.pools(project, values).forEach((path, pools) -> {
                if (!isNamed() || !ChartValues.at(values, path).isMissingNode()) {
                    pools(path, pools);
                }
            });
            if (isNamed()) {
                named(values);
            }
            if (project == NetworkChart.CALICO) {
                calico(values);
            }
        }

        void named(JsonNode values) {
            var secret = chart.secretValues().keySet();
            var pools = NetworkValues.pools(project, values);
            NetworkValues.of(project, values, draft).stream()
                    .filter(it -> !it.setting().isEmpty()
                            || pools.containsKey(it.path())
                            || it.path().equals(NetworkValues.CALICO_POOLS))
                    .map(NetworkValues.Value::path)
                    .filter(path -> secret.stream()
                            .anyMatch(key -> (path + ".").startsWith(key + ".")
                                    || key.replace('[', '.').startsWith(path + ".")))
                    .forEach(path -> findings.error(
                            AddonCheck.place(network, chart) + ".secretValue",
                            "a secret value would replace " + path + ", which kha has to compare with the definition",
                            Remedies.manual("remove it, or give it among the plain values")));
            chart.values().keySet().stream()
                    .filter(key -> key.contains("."))
                    .forEach(key -> findings.error(
                            where(),
                            "Helm reads " + Shown.quoted(key) + " as one key, which the chart does not have",
                            "write a mapping for each part, as in ipam: {mode: kubernetes}"));
            if (draft.serviceProxy().isKubeProxy() && NetworkValues.replacesKubeProxy(values)) {
                findings.warning(
                        where(),
                        "the CNI chart's values replace kube-proxy, which the definition still enables",
                        KeyEdits.set("serviceProxy", "none")
                                .as(
                                        "set serviceProxy to none (on a running cluster, first apply these values and delete the DaemonSet kube-proxy)"));
            }
        }

        void report(String what, String path) {
            if (isNamed()) {
                findings.error(
                        where(),
                        what,
                        Remedies.manual("remove " + path
                                + ", which kha sets from the definition; if a cluster already runs with that value, give the chart as your own: "
                                + findings.syntax(Remedy.NETWORK_CHART)));
            } else {
                findings.warning(where(), what, "set " + path + " as the definition needs it; or " + byName());
            }
        }

        String byName() {
            return "select the CNI plugin by name, so that kha sets these values: "
                    + findings.syntax(project == NetworkChart.CILIUM ? Remedy.NETWORK_CILIUM : Remedy.NETWORK_CALICO);
        }

        void pools(String path, List<String> pools) {
            var families = IpFamily.of(draft);
            for (var pool : pools) {
                var network = Ip.network(pool);
                if (network.isEmpty() && isNamed()) {
                    findings.error(
                            where(),
                            path + " has " + Shown.quoted(pool) + " where the CIDR of an IP pool is expected",
                            "give each pool a network in CIDR form, such as {podSubnet} (Calico's key for it is cidr)");
                } else if (families.stream()
                        .noneMatch(
                                it -> network.filter(Ip.network(it.podSubnet()).orElseThrow()::contains)
                                        .isPresent())) {
                    report(path + " has " + Shown.quoted(pool) + ", which is not in the definition's podSubnet", path);
                }
            }
            families.stream()
                    .filter(family -> path.equals(NetworkValues.CALICO_POOLS) || path.contains(family.toString()))
                    .filter(family -> pools.stream().noneMatch(family::has))
                    .forEach(family -> report(path + " has no pool of " + family + " for pods", path));
        }

        void calico(JsonNode values) {
            if (!isNamed() && NetworkChart.lacksKinds(chart) && network.addons().indexOf(chart) == 0) {
                findings.warning(
                        AddonCheck.place(network, chart),
                        "from Calico 3.32 on, this chart lacks the CRDs that it needs. An add-on cannot supply them, because add-ons are installed after the pod network",
                        "unless the cluster has them, list " + NetworkChart.CALICO_CRDS
                                + " before it in network.install; or " + byName());
            }
            boolean direct = !draft.serviceProxy().isKubeProxy()
                    || !asText(ChartValues.at(values, NetworkValues.CALICO_ENDPOINT))
                            .isEmpty()
                    || (isNamed() && NetworkValues.replacesKubeProxy(values));
            var trouble = endpoint instanceof NodeProxy
                    ? "gives 127.0.0.1 as the API's address to pods that do not use hostNetwork"
                    : NetworkValues.isName(endpoint) && !values.has("dnsConfig")
                            ? "asks the cluster's DNS for the endpoint's name, before there is a network"
                            : "";
            if (direct
                    && !trouble.isEmpty()
                    && NetworkChart.version(chart)
                            .filter(it -> !it.atLeast(3, 32))
                            .isPresent()) {
                var what = "without kube-proxy, Calico before 3.32 " + trouble;
                var remedy = "use Calico 3.32 or later, an endpoint with a dedicated IP address, or kube-proxy";
                if (isNamed()) {
                    findings.error("network.calico", what, remedy);
                } else {
                    findings.warning(where(), what, remedy);
                }
            }
        }
    }
}

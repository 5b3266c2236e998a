package io.kha.internal.recipe.workloads;

import static io.kha.internal.recipe.workloads.GivenWorkloads.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Diagnostic;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class ForecastTest {
    private static final String PINNED = "nodeSelector: {host: 'a'}";

    private final GivenWorkloads given = new GivenWorkloads();
    private final ObjectNode a = given.node("a", 8);
    private final ObjectNode b = given.node("b", 2);

    private List<Diagnostic> forecast() {
        return given.forecast(List.of("a"), List.of());
    }

    private static void says(List<Diagnostic> forecast, boolean refused, String words) {
        assertTrue(words == null ? forecast.isEmpty() : forecast.toString().contains(words), forecast::toString);
        assertEquals(refused, forecast.stream().anyMatch(Diagnostic::isError), forecast::toString);
    }

    private ObjectNode twoWithABudget(String cpu, String spec) {
        given.pod("web", "a", cpu, spec);
        given.pod("web", "a", cpu, spec);
        return given.budget("web", 2, 2, 1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            1     | "" | "" | false |
            2001m | "" | "" | true  | has enough cpu
            1001m | "" | "" | false | at their current load, the other suitable nodes lack
            1 | nodeSelector: {host: 'a'} | "" | true | matches the nodeSelector
            1 | nodeSelector: {host: 'a'}, schedulerName: 'own' | "" | false | may block
            1 | nodeSelector: {host: 'a'}, tolerations: [{operator: 'Exists'}] | "" | false |
            1 | affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchFields: [{key: 'metadata.name', operator: 'NotIn', values: ['b']}]}]}}} | "" | true | node affinity
            1 | affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{}, {matchFields: [{key: 'metadata.name', operator: 'In', values: ['b']}]}]}}} | "" | false |
            1 | "" | taints: [{key: 'db', effect: 'NoSchedule'}] | true | not tolerated
            1 | "" | taints: [{key: 'db', effect: 'PreferNoSchedule'}] | false |
            1 | tolerations: [{key: 'db'}] | taints: [{key: 'db', effect: 'NoSchedule'}] | false |
            1 | "" | taints: [{key: 'node.kubernetes.io/not-ready', effect: 'NoSchedule'}] | false | not Ready
            1 | "" | unschedulable: true | false | cordoned
            1 | initContainers: [{resources: {requests: {cpu: '1'}}}] | "" | false |
            1 | initContainers: [{resources: {requests: {cpu: '3'}}}] | "" | true | enough cpu
            1 | initContainers: [{restartPolicy: 'Always', resources: {requests: {cpu: '2'}}}] | "" | true | enough cpu
            1 | resources: {requests: {cpu: '2'}}, overhead: {cpu: '1m'} | "" | true | enough cpu
            1 | overhead: {'example.org/gpu': '1'} | "" | true | enough example.org/gpu
            """)
    void onlyWhatLastsIsRefused(String cpu, String pod, String otherNode, boolean refused, String words) {
        b.set("spec", json("{" + otherNode + "}"));
        twoWithABudget(cpu, pod);
        says(forecast(), refused, words);
    }

    @Test
    void roomThatOtherPodsTakeCanBecomeFree_butNotThatOfDaemonSets() {
        twoWithABudget("1", "");
        var other = given.pod("other", "b", "1500m", "");
        says(forecast(), false, "lack cpu");
        other.withObject("/metadata/ownerReferences/0").put("kind", "DaemonSet");
        says(forecast(), true, "enough cpu");
        other.withObject("/status").put("phase", "Succeeded");
        says(forecast(), false, null);
    }

    @Test
    void aVolumeAndAntiAffinityKeepOnePodPending_whichTheBudgetAllows() {
        given.pod("db", "a", "0", given.volume("data", "a"));
        List.of("a", "b").forEach(node -> given.pod("web", node, "0", GivenWorkloads.APART.formatted("web")));
        given.budget("web", 2, 2, 1);
        says(forecast(), false, "the volume of the PVC shop/data");
        says(forecast(), false, "anti-affinity");
        assertFalse(forecast().toString().contains("block"));
    }

    @Test
    void whatAnOperatorOrAnAutoscalerMayMendIsNotRefused() {
        var budget = twoWithABudget("1", PINNED);
        given.autoscaled = true;
        says(forecast(), false, "may block");
        given.autoscaled = false;
        budget.withArray("/metadata/ownerReferences").addObject();
        says(forecast(), false, "may block");
    }

    @Test
    void aBudgetThatAllowsNothing() {
        var pod = given.pod("web", "a", "1", "");
        var budget = given.budget("web", 2, 1, 1);
        says(forecast(), false, "no eviction now, with 1 of 2");
        budget.withObject("/status").put("desiredHealthy", 2);
        says(forecast(), true, "never allows");
        pod.withObject("/metadata/ownerReferences/0").put("kind", "Job");
        says(forecast(), false, "never allows");
        pod.withObject("/status").remove("conditions");
        budget.withObject("/spec").put("unhealthyPodEvictionPolicy", "AlwaysAllow");
        says(forecast(), false, null);
    }

    @Test
    void aBudgetOfOnlyThePrimaryIsLeftToItsOperator() {
        given.pod("db", "a", "1", "").withObject("/metadata/labels").put("role", "primary");
        given.budget("db", 1, 1, 1).withObject("/spec/selector/matchLabels").put("role", "primary");
        says(forecast(), true, "never allows");
        given.pod("db", "b", "1", "");
        says(forecast(), false, "shop/db may block");
    }

    @Test
    void onlyTheNamedBudgetIsAccepted() {
        twoWithABudget("1", PINNED);
        given.cluster = given.cluster.with(c -> c.maintenance(m -> m.acceptPdbs(List.of("test/web"))));
        says(forecast(), true, "acceptPdbs(List.of(\"test/web\", \"shop/web\"))");
        given.cluster = given.cluster.with(c -> c.maintenance(m -> m.acceptPdbs(List.of("shop/web"))));
        says(forecast(), false, "the PDB is accepted");
    }

    @Test
    void aSingleCrashingPodIsKeptByABudgetThatWantsNone() {
        given.pod("web", "a", "1", "").withObject("/status").remove("conditions");
        var budget = given.budget("web", 1, 0, 0);
        says(forecast(), false, "unhealthyPodEvictionPolicy: AlwaysAllow");
        budget.withObject("/spec").put("unhealthyPodEvictionPolicy", "AlwaysAllow");
        says(forecast(), false, null);
    }

    @Test
    void devicesOfADeviceClassAreNotSoughtAmongTheResourcesOfNodes() {
        var pods = List.of(given.pod("web", "a", "1", ""), given.pod("web", "a", "1", ""));
        pods.forEach(
                pod -> pod.withObject("/spec/containers/0/resources/requests").put("example.org/gpu", "1"));
        given.budget("web", 2, 2, 1);
        says(forecast(), true, "enough example.org/gpu");
        pods.forEach(pod -> pod.withObject("/status")
                .set("extendedResourceClaimStatus", json("{requestMappings: [{resourceName: 'example.org/gpu'}]}")));
        says(forecast(), false, null);
    }

    @Test
    void aPodWithTwoBudgetsIsNeverEvicted() {
        twoWithABudget("1", "");
        var second = given.budget("all", 2, 2, 0).putObject("spec");
        says(forecast(), false, null);
        second.putObject("selector");
        says(forecast(), true, "two PDBs");
    }

    @Test
    void hostsThatGoDoNotTakeEachOthersPods() {
        List.of("a", "b").forEach(node -> given.pod("web", node, "1", ""));
        given.budget("web", 2, 2, 1);
        says(given.forecast(List.of("a", "b"), List.of()), false, null);
        says(given.forecast(List.of(), List.of("a", "b")), true, "will block the drain of a, b");
    }

    @Test
    void aNodeThatKhaHasCordonedComesBack() {
        given.pod("web", "b", "1", "");
        a.withObject("/spec").put("unschedulable", true);
        a.withObject("/metadata/annotations").put("io.kha/cordoned", "true");
        says(given.forecast(List.of("a", "b"), List.of()), false, null);
    }

    @Test
    void aServiceNeedsABudgetOrAThirdNode() {
        given.service("web");
        given.pod("web", "a", "1", "");
        says(forecast(), false, "which runs its only pod");
        given.pod("web", "b", "1", "");
        says(forecast(), false, null);
        says(given.forecast(List.of("a", "b"), List.of()), false, "b, which runs all its pods after the drain of a");
        given.budget("web", 2, 2, 1);
        says(given.forecast(List.of("a", "b"), List.of()), false, null);
    }

    @Test
    void quantitiesAddUpExactlyInAnyUnit_andNoTextBreaksTheirParser() {
        var random = new Random(65);
        var units = List.of("m", "", "k", "Ki", "M", "Mi", "G", "Gi", "e3");
        long[] factors = {
            1, 1000, 1_000_000, 1000L << 10, 1_000_000_000, 1000L << 20, 1_000_000_000_000L, 1000L << 30, 1_000_000
        };
        for (int run = 0; run < 1000; run++) {
            var pod = json("{}");
            long sum = 0;
            for (int container = 0; container < 3; container++) {
                int unit = random.nextInt(units.size());
                int number = 1 + random.nextInt(2000);
                sum += number * factors[unit];
                var noise = new StringBuilder();
                random.ints(random.nextInt(6), 0, 14).forEach(i -> noise.append("019.+-eEmKMi k".charAt(i)));
                pod.withArray("/spec/containers")
                        .addObject()
                        .withObject("/resources/requests")
                        .put("memory", number + units.get(unit))
                        .put("noise", noise.toString());
            }
            var requests = new Pod(pod).requests;
            assertEquals(sum, requests.get("memory").longValue(), pod::toString);
            assertTrue(requests.values().stream().allMatch(amount -> amount > 0), pod::toString);
        }
    }
}

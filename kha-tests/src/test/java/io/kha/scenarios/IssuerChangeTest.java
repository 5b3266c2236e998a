package io.kha.scenarios;

import static io.kha.Kubeadm.Component.APISERVER;
import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.ConfigFile;
import io.kha.Kha;
import io.kha.Kubeadm;
import io.kha.Secret;
import io.kha.fixtures.Sample;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.simulation.base.Flags;
import io.kha.internal.simulation.host.Processes;
import io.kha.internal.simulation.kubernetes.Token;
import io.kha.testing.SimulatedFleet;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A change of what API servers accept leaves every token and certificate valid, or is refused. */
class IssuerChangeTest {
    private static final String FLAG = "service-account-issuer";
    private static final String USUAL = "https://kubernetes.default.svc.cluster.local";

    /** kubeadm would sort this one behind the usual issuer. */
    private static final String OWN = "https://oidc.example.org";

    private static final String MANIFEST = "/etc/kubernetes/manifests/kube-apiserver.yaml";
    private static final String PKI = "/etc/kubernetes/pki/";

    private SimulatedFleet fleet;
    private Kha kha;
    private Cluster cluster;
    private PodTokens tokens;

    static List<Layout> layouts() {
        return Sample.oneOf(List.of(Layout.STACKED, Layout.EXTERNAL, Layout.BINARIES));
    }

    static List<Layout> podsOrUnits() {
        return Sample.oneOf(List.of(Layout.STACKED, Layout.BINARIES));
    }

    static List<String> releasesWithoutLists() {
        return Sample.oneOf(List.of("1.22.17", "1.30.2"));
    }

    static List<Arguments> editsBeforeARestore() {
        return Sample.oneOf(List.of(Arguments.of(true, false), Arguments.of(false, false), Arguments.of(true, true)));
    }

    @AfterEach
    void close() {
        kha.close();
    }

    private void start(Layout layout) {
        var site = CrossingSite.running(layout);
        fleet = site.fleet;
        cluster = site.definition;
        kha = Built.kha(fleet);
        tokens = new PodTokens(fleet);
    }

    private Cluster with(UnaryOperator<Kubeadm> change) {
        return cluster.with(c -> c.kubeadm(change));
    }

    private Cluster with(String flag, String value) {
        return with(k -> k.extraArgs(APISERVER, Map.of(flag, value)));
    }

    private void apply(Cluster next) {
        assertEquals(List.of(), Converged.to(kha, next).destroys());
        cluster = next;
    }

    private void assertIssuers(String... issuers) {
        for (var master : cluster.masters()) {
            var server =
                    Processes.of(fleet.host(master.name()), "kube-apiserver").getFirst();
            assertEquals(List.of(issuers), Flags.values(server.argv(), "--" + FLAG), master.name());
        }
    }

    private void assertRefused(Cluster next, String words) {
        var errors = kha.plan(next).errors();
        assertTrue(errors.toString().contains(words), errors::toString);
    }

    private void assertRefusedForTwoHours(Cluster next) {
        assertRefused(next, "pods may hold tokens that need");
        fleet.advance(Duration.ofHours(1));
        assertRefused(next, " until 20");
        fleet.advance(Duration.ofHours(1));
    }

    @Test
    void anEntryThatMatchesNothingGetsAWarning() {
        start(Layout.STACKED);
        apply(with(FLAG, OWN));
        var problems =
                kha.plan(with(k -> k.stopAccepting(USUAL + "e"))).problems().toString();
        assertTrue(problems.contains("has no effect. The API servers accept " + OWN + ", " + USUAL), problems);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEmptyIssuerAndTwoInOneValueAreRefused(boolean running) {
        var site = running ? CrossingSite.running(Layout.STACKED) : CrossingSite.bare(Layout.STACKED);
        cluster = site.definition;
        kha = Built.kha(site.fleet);
        assertRefused(with(FLAG, ""), "remove the flag");
        assertRefused(with(FLAG, "https://a.org,https://b.org"), "write the list [https://a.org, https://b.org]");
    }

    @Test
    void anIssuerThatWasSetByHandIsKeptByTheAdvisedSetting() {
        start(Layout.STACKED);
        var host = fleet.host("m2");
        host.write(
                MANIFEST,
                host.text(MANIFEST)
                        .replace("- --secure-port", "- --" + FLAG + "=" + OWN + "\n        - --secure-port"));
        var findings = kha.verify(cluster).findings().toString();
        assertTrue(findings.contains("{" + FLAG + ": \"" + OWN + "\"}"), findings);
        assertFalse(kha.verify(with(FLAG, OWN)).findings().toString().contains("by hand"));
        apply(with(FLAG, OWN));
        assertIssuers(OWN, USUAL);
    }

    @Test
    void aSavedSimulationKeepsTheTokensOfPods(@TempDir Path folder) {
        cluster = CrossingSite.bare(Layout.STACKED).definition;
        try (var kept = SimulatedFleet.keptIn(folder, cluster);
                var first = Built.kha(kept)) {
            first.apply(first.plan(cluster)).orThrow();
            for (var master : cluster.masters()) {
                var host = kept.host(master.name());
                host.write(
                        MANIFEST,
                        host.text(MANIFEST)
                                .replace("- --secure-port", "- --" + FLAG + "=" + OWN + "\n        - --secure-port"));
            }
            assertTrue(first.verify(cluster).findings().toString().contains("refuses the tokens"));
        }
        try (var kept = SimulatedFleet.keptIn(folder, cluster)) {
            kha = Built.kha(kept);
            assertTrue(kha.verify(cluster).findings().toString().contains("refuses the tokens"));
        }
    }

    @Test
    @TakesTurns
    void theRemedyForAudiencesKeepsTheFormerIssuerAlsoIfThatSignsAgain() {
        start(Layout.STACKED);
        apply(with(FLAG, OWN));
        var remedy = "set api-audiences to [foo, bar, " + OWN + ", " + USUAL + "]";
        assertRefused(with("api-audiences", "foo,bar"), remedy);
        cluster = with(k -> k.withoutExtraArgs(APISERVER, List.of(FLAG)));
        assertRefused(with("api-audiences", "foo,bar"), remedy);
        apply(with("api-audiences", "foo,bar," + OWN + "," + USUAL));
        tokens.assertNoneWasRefused();
    }

    @ParameterizedTest
    @MethodSource("layouts")
    @TakesTurns
    void aNewIssuerKeepsTheFormerOneUntilItIsDropped(Layout layout) {
        start(layout);
        assertTrue(kha.plan(with(FLAG, OWN)).diff().contains("pods keep their tokens"));
        apply(with(FLAG, OWN));
        assertIssuers(OWN, USUAL);
        cluster = cluster.with(c -> c.masters(CrossingSite.named("m2 m3 m4")).leaving(CrossingSite.named("m1")));
        Converged.to(kha, cluster);
        apply(layout.upgraded(cluster, CrossingSite.PROGRAMS, 1));
        assertIssuers(OWN, USUAL);
        apply(with(FLAG, "https://id.example.org"));
        assertIssuers("https://id.example.org", USUAL, OWN);
        apply(with(k -> k.withoutExtraArgs(APISERVER, List.of(FLAG))));
        assertIssuers(USUAL, "https://id.example.org", OWN);
        tokens.assertNoneWasRefused();

        assertRefusedForTwoHours(with(k -> k.stopAccepting(OWN)));
        apply(with(k -> k.stopAccepting(OWN)));
        assertIssuers(USUAL, "https://id.example.org");
        tokens.look();
        assertFalse(tokens.refusals.isEmpty());
        assertEquals(List.of(), kha.verify(cluster).findings());
        assertFalse(kha.plan(cluster).problems().toString().contains("no effect"));
        assertTrue(kha.plan(with(k -> k.stopAccepting(new String[0]))).isUpToDate());
    }

    @ParameterizedTest
    @MethodSource("podsOrUnits")
    @TakesTurns
    void anInterruptedChangeRefusesNoToken(Layout layout) {
        start(layout);
        var next = with(FLAG, OWN);
        int stride = Sample.stride(3);
        var order = new HashMap<String, Integer>();
        Converged.stumblingEverywhere(
                kha,
                fleet,
                kha.plan(next),
                op -> order.computeIfAbsent(op.describe(), _ -> order.size()) % stride == Sample.offset(stride));
        Converged.check(kha, next);
        assertIssuers(OWN, USUAL);
        tokens.assertNoneWasRefused();
    }

    @ParameterizedTest
    @MethodSource("podsOrUnits")
    @TakesTurns
    void restoresKeepBothIssuers(Layout layout, @TempDir Path folder) {
        start(layout);
        var before = Backup.at(folder.resolve("before"));
        var after = Backup.at(folder.resolve("after"));
        kha.backup(cluster, before);
        apply(with(FLAG, OWN));
        kha.backup(cluster, after);
        kha.apply(confirmed(kha.planRestore(cluster, before))).orThrow();
        assertIssuers(OWN, USUAL);
        kha.apply(confirmed(kha.planReset(cluster))).orThrow();
        kha.apply(confirmed(kha.planRestore(cluster, after))).orThrow();
        assertIssuers(OWN, USUAL);
        Converged.check(kha, cluster);
        tokens.assertNoneWasRefused();
    }

    @ParameterizedTest
    @MethodSource("releasesWithoutLists")
    @TakesTurns
    void releasesWithoutListsKeepItToo(String version) {
        cluster = CrossingSite.bare(Layout.STACKED).definition.with(c -> c.kubernetes(version));
        fleet = CrossingSite.bare(Layout.STACKED).fleet;
        kha = Built.kha(fleet);
        kha.apply(kha.plan(cluster)).orThrow();
        tokens = new PodTokens(fleet);
        apply(with(FLAG, OWN));
        apply(cluster.with(c -> c.kubernetes(version.equals("1.30.2") ? "1.31.2" : "1.23.17")));
        assertIssuers(OWN, USUAL);
        tokens.assertNoneWasRefused();
    }

    /** Before Kubernetes 1.29, a patch cannot take the former issuer out of what the restored kubeadm-config gives a joining master. */
    @ParameterizedTest
    @MethodSource("editsBeforeARestore")
    @TakesTurns
    void aMasterThatJoinsInARestoreGetsNoIssuerTwice(boolean applied, boolean otherEdit, @TempDir Path folder) {
        var former = "https://id.example.org";
        cluster = CrossingSite.bare(Layout.STACKED).definition.with(c -> c.kubernetes("1.28.15"));
        cluster = with(FLAG, former);
        fleet = CrossingSite.bare(Layout.STACKED).fleet;
        kha = Built.kha(fleet);
        kha.apply(kha.plan(cluster)).orThrow();
        var before = Backup.at(folder.resolve("before"));
        kha.backup(cluster, before);
        cluster = with(FLAG, OWN);
        if (applied) {
            apply(cluster);
        }
        fleet.crash(fleet.host("m1"));
        cluster = (otherEdit ? with("v", "3") : cluster).with(c -> c.masters(CrossingSite.named("m2 m3 m4")));
        kha.apply(confirmed(kha.planRestore(cluster, before))).orThrow();
        assertIssuers(OWN, former);
    }

    @ParameterizedTest
    @MethodSource("layouts")
    void aNewClusterAcceptsOnlyItsOwnIssuer(Layout layout) {
        var site = CrossingSite.bare(layout);
        var issuer = OWN + "/team%20a";
        fleet = site.fleet;
        cluster = site.definition;
        cluster = with(FLAG, issuer);
        kha = Built.kha(fleet);
        kha.apply(kha.plan(cluster)).orThrow();
        assertIssuers(issuer);

        // A master that joins has the keys before it has any file with flags.
        fleet.host("m4").write(PKI + "sa.key", fleet.host("m1").text(PKI + "sa.key"));
        var plan = kha.plan(cluster.with(c -> c.masters(CrossingSite.named("m1 m2 m3 m4"))));
        assertFalse(plan.diff().contains(USUAL), plan::diff);
        Converged.check(kha, cluster);
    }

    @Test
    void beforeIssuersCouldRepeatItIsRefused() {
        start(Layout.DOCKER);
        assertRefused(with(FLAG, OWN), "Before Kubernetes 1.22");
    }

    @Test
    void theSigningIssuerIsNotDroppedAndNoMasterIsLeftOut() {
        start(Layout.STACKED);
        assertRefused(with(k -> k.extraArg(APISERVER, FLAG, OWN).stopAccepting(USUAL)), "still sign");
        fleet.crash(fleet.host("m3"));
        assertRefused(with(FLAG, OWN), "needs all masters");
    }

    @Test
    void anotherEditByHandIsStillAmongTheLosses() {
        start(Layout.STACKED);
        var host = fleet.host("m2");
        host.write(
                MANIFEST, host.text(MANIFEST).replace("- --secure-port", "- --event-ttl=3h\n        - --secure-port"));
        assertTrue(kha.plan(with(FLAG, OWN)).destroys().toString().contains("--event-ttl"));
    }

    @Test
    void aUsersPatchWithTheFormerIssuerIsNotRepeated() {
        start(Layout.STACKED);
        var patch = "[{op: add, path: /spec/containers/0/command/-, value: \"--" + FLAG + "=" + USUAL + "\"}]";
        apply(with(k -> k.extraArg(APISERVER, FLAG, OWN).patches(Map.of("kube-apiserver+json.yaml", patch))));
        assertIssuers(OWN, USUAL);
        tokens.assertNoneWasRefused();
    }

    @ParameterizedTest
    @MethodSource("podsOrUnits")
    @TakesTurns
    void anAudienceGoesOnlyWhenItIsNamed(Layout layout) {
        start(layout);
        assertRefused(with("api-audiences", "api"), "set api-audiences to [api, " + USUAL + "]");
        assertRefused(with(k -> k.extraArg(APISERVER, "api-audiences", "api").stopAccepting(USUAL)), "audience");
        apply(with(k -> k.extraArg(APISERVER, "api-audiences", "api", USUAL).extraArg(APISERVER, FLAG, OWN)));
        tokens.assertNoneWasRefused();
        assertTrue(tokens.held.contains(new Token(OWN, List.of("api", USUAL))));
        assertRefused(with(k -> k.withoutExtraArgs(APISERVER, List.of("api-audiences"))), "the audience api");
        apply(with(k -> k.withoutExtraArgs(APISERVER, List.of("api-audiences")).stopAccepting("api")));
    }

    @Test
    @TakesTurns
    void theOnlyAudienceOfOlderTokensStaysUntilTheyAreReplaced() {
        start(Layout.STACKED);
        apply(with("api-audiences", "api," + USUAL));
        var alone = with(k -> k.extraArg(APISERVER, "api-audiences", "api").stopAccepting(USUAL));
        assertRefusedForTwoHours(alone);
        apply(alone);
    }

    @ParameterizedTest
    @MethodSource("podsOrUnits")
    @TakesTurns
    void aSigningKeyIsAcceptedBeforeItSigns(Layout layout) {
        start(layout);
        var other = ConfigFile.secret(Secret.of(fleet.host("m1").text(PKI + "front-proxy-ca.key")));
        var path = Kubeadm.path(APISERVER, "next.key");
        var keys = "service-account-key-file";
        var signer = "service-account-signing-key-file";
        cluster = with(k -> k.file(APISERVER, "next.key", other));
        assertRefused(with(signer, path), "reject the tokens that they sign");
        assertRefused(with(keys, path), "reject the tokens that they sign");
        cluster = with(k -> k.extraArg(APISERVER, keys, PKI + "sa.pub", path));
        assertRefused(with(signer, path), "have yet to restart");
        apply(cluster);
        apply(with(signer, path));
        assertRefused(with(keys, path), "the key in " + PKI + "sa.pub");
        var alone = with(k -> k.extraArg(APISERVER, keys, path).stopAccepting(PKI + "sa.pub"));
        assertRefusedForTwoHours(alone);
        apply(alone);
    }

    @ParameterizedTest
    @MethodSource("podsOrUnits")
    @TakesTurns
    void clientsOfTheClustersCaStayAccepted(Layout layout) {
        start(layout);
        var own = fleet.host("m1").text(PKI + "ca.crt");
        var other = fleet.host("m1").text(PKI + "front-proxy-ca.crt");
        var plain = cluster;
        var path = Kubeadm.path(APISERVER, "clients.crt");
        var without = with(k ->
                k.file(APISERVER, "clients.crt", ConfigFile.text(other)).extraArg(APISERVER, "client-ca-file", path));
        assertRefused(without, "lacks the cluster's CA");
        apply(without.with(c -> c.kubeadm(k -> k.file(APISERVER, "clients.crt", ConfigFile.text(own + other)))));
        assertRefused(without, "lacks the cluster's CA");
        assertRefused(plain, "lacks a CA of " + path);
        apply(plain.with(c -> c.kubeadm(k -> k.stopAccepting(path))));
    }
}

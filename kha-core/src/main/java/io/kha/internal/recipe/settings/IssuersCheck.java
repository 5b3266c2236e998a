package io.kha.internal.recipe.settings;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Kubeadm.Component;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.ApiserverProxy;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.render.ProxyFiles;
import io.kha.internal.render.TokenIssuer;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Shown;
import io.kha.internal.util.YamlTrees;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** {@code settings/issuers}: each master reaches each issuer of tokens. An apiserver that does not is ready all the same. */
public final class IssuersCheck extends NamedCheck {
    public IssuersCheck() {
        super("settings/issuers", cluster -> TokenIssuer.of(cluster).isEmpty() ? List.of() : cluster.masters());
    }

    private static boolean byProxy(TokenIssuer issuer, Cluster cluster) {
        return cluster.kubeadm().hasApiserverProxy() && ApiserverProxy.wouldCarry(issuer, cluster);
    }

    /** The way that the apiserver takes. The proxy comes from its file, because it may have a password. */
    private static Read.Command question(TokenIssuer issuer, Cluster cluster) {
        var argv = new ArrayList<String>();
        boolean byProxy = byProxy(issuer, cluster);
        if (byProxy) {
            argv.addAll(List.of("sh", "-c", "set -a; . \"$1\"; shift; exec \"$@\"", "by-proxy", ProxyFiles.PACKAGES));
        }
        argv.addAll(List.of("curl --disable --silent --show-error --fail --location --globoff".split(" ")));
        argv.addAll(List.of("--noproxy", byProxy ? "localhost" : "*", "--max-time", "5"));
        if (!issuer.ca().isEmpty()) {
            var folder = ControlPlaneFiles.folder(cluster, Component.APISERVER).orElseThrow();
            argv.addAll(List.of("--cacert", folder + "/" + issuer.caFile()));
        }
        argv.add(issuer.discovery());
        return Read.passing(argv.toArray(String[]::new));
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return TokenIssuer.of(scope.cluster()).stream()
                .<Read<?>>map(issuer -> question(issuer, scope.cluster()))
                .toList();
    }

    @Override
    public List<Diagnostic> findings(Fleet fleet) {
        var findings = new ArrayList<Diagnostic>();
        for (var issuer : TokenIssuer.of(fleet.cluster())) {
            for (var master : fleet.answering(fleet.cluster().masters())) {
                finding(master.name(), issuer, fleet, fleet.seen(master).get(question(issuer, fleet.cluster())))
                        .ifPresent(findings::add);
            }
        }
        return findings;
    }

    private static Remedies remedy(TokenIssuer issuer, Cluster cluster) {
        boolean byProxy = byProxy(issuer, cluster);
        return Remedies.of("check that the issuer runs, that masters reach it "
                        + (byProxy ? "through the" : "without a") + " proxy, and that the definition has its CA")
                .or(Remedies.of("if they need the proxy, set ", Remedy.APISERVER_PROXY)
                        .when(!byProxy && ApiserverProxy.wouldCarry(issuer, cluster)));
    }

    private Optional<Diagnostic> finding(String master, TokenIssuer issuer, Fleet fleet, CommandAnswer answer) {
        if (answer.exit() == CommandAnswer.NO_PROGRAM) {
            return Optional.of(warning(
                    master, "the OIDC issuer " + issuer.url() + " was not checked", "install curl on the host"));
        }
        if (!answer.ok()) {
            return Optional.of(warning(
                    fleet,
                    master,
                    "the host cannot fetch " + issuer.discovery()
                            + ", so OIDC authentication may fail there: "
                            + Shown.plain(answer.err().lines().findFirst().orElse("")),
                    remedy(issuer, fleet.cluster())));
        }
        var named = YamlTrees.ifReadable(answer.out()).stream()
                .map(document -> asText(document.path("issuer")))
                .findFirst()
                .orElse("");
        return Optional.of(warning(
                        master,
                        issuer.discovery() + " names the issuer " + Shown.quoted(named) + ", not " + issuer.url()
                                + ", so the apiserver rejects all its tokens",
                        "write the issuer's URL in the definition exactly as the issuer does"))
                .filter(_ -> !named.equals(issuer.url()));
    }
}

package io.kha.internal.recipe.settings;

import io.kha.Cluster;
import io.kha.Finding;
import io.kha.Kubeadm.Component;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.render.TokenIssuer;
import io.kha.internal.util.Shown;
import io.kha.internal.util.YamlTrees;
import io.kha.step.Fleet;
import io.kha.step.Scope;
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

    /** Without a proxy, as the apiserver asks. */
    private static Read.Command question(TokenIssuer issuer, Cluster cluster) {
        var argv = new ArrayList<>(
                List.of("curl --disable --silent --show-error --fail --location --globoff --noproxy * --max-time 5"
                        .split(" ")));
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
    public List<Finding> findings(Fleet fleet) {
        var findings = new ArrayList<Finding>();
        for (var issuer : TokenIssuer.of(fleet.cluster())) {
            for (var master : fleet.answering(fleet.cluster().masters())) {
                finding(master.name(), issuer, fleet.seen(master).get(question(issuer, fleet.cluster())))
                        .ifPresent(findings::add);
            }
        }
        return findings;
    }

    private Optional<Finding> finding(String master, TokenIssuer issuer, CommandAnswer answer) {
        if (answer.exit() == CommandAnswer.NO_PROGRAM) {
            return Optional.of(
                    warning(master, "the issuer " + issuer.url() + " was not asked", "install curl on the host"));
        }
        if (!answer.ok()) {
            return Optional.of(
                    warning(
                            master,
                            "the host does not get " + issuer.discovery() + ", so logins may fail there: "
                                    + Shown.plain(
                                            answer.err().lines().findFirst().orElse("")),
                            "check that the issuer runs, that masters reach it without a proxy, and that the definition has its authority"));
        }
        var named = YamlTrees.ifReadable(answer.out()).stream()
                .map(document -> document.path("issuer").asText())
                .findFirst()
                .orElse("");
        return Optional.of(warning(
                        master,
                        issuer.discovery() + " names the issuer " + Shown.quoted(named) + ", not " + issuer.url()
                                + ", so no token logs in",
                        "write the issuer's URL in the definition exactly as the issuer does"))
                .filter(any -> !named.equals(issuer.url()));
    }
}

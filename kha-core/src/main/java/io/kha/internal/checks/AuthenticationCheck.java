package io.kha.internal.checks;

import static io.kha.internal.util.JsonTrees.asText;
import static io.kha.internal.util.JsonTrees.findTexts;

import io.kha.Kubeadm.Component;
import io.kha.Oidc;
import io.kha.internal.model.Draft;
import io.kha.internal.pki.BadPemException;
import io.kha.internal.pki.CertificateText;
import io.kha.internal.releases.AcceptedSettings;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.AccountIssuers;
import io.kha.internal.render.TokenIssuer;
import io.kha.internal.util.FlagValues;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Refuses the settings for logins with which an apiserver would not start, or kubeadm's probes and joins would fail. */
final class AuthenticationCheck implements Check {
    private static final String OIDC = "kubeadm.oidc";
    private static final String CONFIG = "kubeadm.authenticationConfig";
    private static final String ANONYMOUS = "anonymous-auth";
    private static final List<String> OPEN =
            List.of("/livez", "/readyz", "/api/v1/namespaces/kube-public/configmaps/cluster-info");
    private static final String CONDITIONS =
            "anonymous: {enabled: true, conditions: [{path: " + String.join("}, {path: ", OPEN) + "}]}";

    @Override
    public void check(Draft draft, Findings findings) {
        var kubeadm = draft.kubeadm();
        var flags = kubeadm.extraArgs(Component.APISERVER);
        if (draft.binaries() == null && flags.getOrDefault(ANONYMOUS, "").matches(FlagValues.FALSE)) {
            findings.error(
                    "kubeadm.extraArgs.apiserver." + ANONYMOUS,
                    "without anonymous requests the apiserver's health probes fail, and nodes cannot join with a bootstrap token",
                    KeyEdits.remove("the flag")
                            .and(Remedies.manual("; from Kubernetes 1.32 on, allow only these requests in " + CONFIG
                                    + ": " + CONDITIONS)));
        }
        kubeadm.oidc().ifPresent(oidc -> oidc(oidc, draft, findings));
        if (!kubeadm.authenticationConfig().isEmpty()) {
            draft.version().map(AcceptedSettings::new).ifPresent(accepted -> configuration(accepted, draft, findings));
        }
    }

    private static void oidc(Oidc oidc, Draft draft, Findings findings) {
        ApiserverCheck.offered(OIDC, draft, findings);
        issuer(OIDC + ".issuer", oidc.issuer(), draft, findings);
        if (oidc.clientId().isEmpty()) {
            findings.error(
                    OIDC + ".clientId",
                    "the OIDC client ID is missing",
                    "set the client ID for which tokens are issued");
        }
        if (!oidc.ca().isEmpty()) {
            authority(OIDC + ".ca", oidc.ca(), findings);
        }
        TokenIssuer.flags(oidc).values().forEach(value -> findings.text(OIDC, value));
        draft.kubeadm().extraArgs(Component.APISERVER).keySet().stream()
                .filter(flag -> TokenIssuer.flags(oidc).containsKey(flag) || flag.equals("authentication-config"))
                .forEach(flag -> findings.error(
                        OIDC, "the apiserver also has the flag " + flag, "remove either the flag or this setting"));
    }

    private static void configuration(AcceptedSettings accepted, Draft draft, Findings findings) {
        var kubeadm = draft.kubeadm();
        if (accepted.authenticationConfigs().isEmpty()) {
            findings.error(
                    CONFIG,
                    "the setting needs Kubernetes 1.30 or later",
                    Remedies.manual("remove the setting, and use " + OIDC + ", which supports one issuer"));
            return;
        }
        ApiserverCheck.replaces(CONFIG, "authentication-config", kubeadm, findings);
        if (kubeadm.oidc().isPresent()
                || kubeadm.extraArgs(Component.APISERVER).keySet().stream()
                        .anyMatch(flag -> flag.startsWith("oidc-"))) {
            findings.error(
                    CONFIG,
                    "the apiserver does not accept an authentication configuration together with " + OIDC
                            + " or flags oidc-*",
                    Remedies.manual("remove the OIDC settings, and put the issuer into the configuration's list jwt"));
        }
        GivenDocuments.configuration(
                        CONFIG,
                        kubeadm.authenticationConfig(),
                        "AuthenticationConfiguration",
                        accepted.authenticationConfigs(),
                        findings)
                .ifPresent(document -> {
                    fields(CONFIG, document, "apiVersion kind jwt anonymous", findings);
                    issuers(document.path("jwt"), draft, findings);
                    if (document.hasNonNull("anonymous")) {
                        anonymous(document.path("anonymous"), accepted, draft, findings);
                    }
                });
    }

    private static void issuers(JsonNode list, Draft draft, Findings findings) {
        if (list.size() > 64 || !(list.isArray() || list.isMissingNode() || list.isNull())) {
            findings.error(CONFIG, "jwt is not a list of at most 64 issuers", "give such a list");
            return;
        }
        var urls = new HashSet<String>();
        for (int i = 0; i < list.size(); i++) {
            var where = CONFIG + ".jwt[" + i + "]";
            var jwt = list.path(i);
            fields(where, jwt, "issuer claimValidationRules claimMappings userValidationRules", findings);
            issuer(where + ".issuer", jwt.path("issuer"), urls, draft, findings);
            fields(where + ".claimMappings", jwt.path("claimMappings"), "username groups uid extra", findings);
            mapping(where + ".claimMappings.username", jwt.at("/claimMappings/username"), true, findings);
            mapping(where + ".claimMappings.groups", jwt.at("/claimMappings/groups"), false, findings);
        }
    }

    private static void issuer(String where, JsonNode issuer, Set<String> urls, Draft draft, Findings findings) {
        fields(
                where,
                issuer,
                "url discoveryURL certificateAuthority audiences audienceMatchPolicy egressSelectorType",
                findings);
        var url = issuer.path("url").asString("");
        issuer(where + ".url", url, draft, findings);
        if (!urls.add(url)) {
            findings.error(where + ".url", "the issuer is listed twice", "give it once, with all its audiences");
        }
        var discovery = issuer.path("discoveryURL").asString("");
        if (!discovery.isEmpty()) {
            https(where + ".discoveryURL", discovery, findings);
            if (discovery.replaceFirst("/+$", "").equals(url.replaceFirst("/+$", "")) || !urls.add("at " + discovery)) {
                findings.error(
                        where + ".discoveryURL",
                        "the discoveryURL is the same as the issuer's URL, or as another issuer's discoveryURL",
                        Remedies.manual("remove it, or give the whole URL of this issuer's openid-configuration"));
            }
        }
        var audiences = Lists.stream(issuer.path("audiences"))
                .map(each -> each.asString(""))
                .toList();
        var policy = issuer.path("audienceMatchPolicy").asString("");
        if (audiences.isEmpty()
                || audiences.contains("")
                || Set.copyOf(audiences).size() < audiences.size()) {
            findings.error(
                    where + ".audiences",
                    "an audience is missing or is listed twice",
                    "list the clients for which tokens are issued, each once");
        } else if (!policy.equals("MatchAny") && (audiences.size() > 1 || !policy.isEmpty())) {
            findings.error(
                    where + ".audienceMatchPolicy",
                    "several audiences need the policy MatchAny, and there is no other policy",
                    "set audienceMatchPolicy: MatchAny");
        }
        if (!issuer.path("certificateAuthority").asString("").isEmpty()) {
            authority(where + ".certificateAuthority", asText(issuer.path("certificateAuthority")), findings);
        }
    }

    private static void mapping(String where, JsonNode mapping, boolean needed, Findings findings) {
        fields(where, mapping, "claim prefix expression", findings);
        var claim = !mapping.path("claim").asString("").isEmpty();
        var expression = !mapping.path("expression").asString("").isEmpty();
        if (claim ? expression : needed && !expression) {
            findings.error(
                    where, "this JWT claim mapping needs either a claim or an expression", "give one of the two");
        } else if (claim && !mapping.hasNonNull("prefix")) {
            findings.error(
                    where,
                    "the claim has no prefix, but the apiserver requires `prefix` when a mapping has `claim`",
                    "add prefix, which may be \"\"");
        } else if (expression && mapping.hasNonNull("prefix")) {
            findings.error(
                    where,
                    "a claim mapping with an `expression` cannot have a prefix",
                    "put the prefix into the expression");
        }
    }

    private static void anonymous(JsonNode anonymous, AcceptedSettings accepted, Draft draft, Findings findings) {
        var where = CONFIG + ".anonymous";
        fields(where, anonymous, "enabled conditions", findings);
        var paths = findTexts(anonymous.path("conditions"), "path");
        var enabled = anonymous.path("enabled").asBoolean(false);
        if (!accepted.limitsAnonymous()) {
            findings.error(where, "the field needs Kubernetes 1.32 or later", Remedies.manual("remove the field"));
        } else if (draft.kubeadm().extraArgs(Component.APISERVER).containsKey(ANONYMOUS)) {
            findings.error(
                    where,
                    "the apiserver also has the flag " + ANONYMOUS,
                    KeyEdits.remove("the flag", "kubeadm.extraArgs.apiserver." + ANONYMOUS));
        } else if (draft.binaries() == null && !(enabled && (paths.isEmpty() || paths.containsAll(OPEN)))) {
            findings.error(
                    where,
                    "the apiserver's health probes and joins with a bootstrap token need anonymous access to three paths",
                    "allow at least these: " + CONDITIONS);
        } else if (!enabled && !paths.isEmpty()) {
            findings.error(where, "conditions need enabled: true", "set it, or remove the conditions");
        }
    }

    private static void fields(String where, JsonNode mapping, String known, Findings findings) {
        var names = List.of(known.split(" "));
        mapping.properties().stream()
                .filter(field -> !names.contains(field.getKey()))
                .forEach(field -> findings.unlisted(
                        where,
                        "the field " + Shown.quoted(field.getKey()),
                        "the apiserver knows no field " + Shown.quoted(field.getKey()) + " here",
                        "use " + String.join(", ", names)));
    }

    private static void issuer(String where, String url, Draft draft, Findings findings) {
        https(where, url, findings);
        var own = draft.kubeadm().extraArg(Component.APISERVER, AccountIssuers.FLAG);
        if (own.isEmpty() ? url.equals("https://kubernetes.default.svc." + draft.dnsDomain()) : own.contains(url)) {
            findings.error(where, "this is the issuer of the cluster's service accounts", "give another issuer");
        }
    }

    private static void https(String where, String url, Findings findings) {
        if (!isHttps(url)) {
            findings.error(
                    where,
                    Shown.quoted(url) + " is not an https URL without a user, a query and a fragment",
                    "write it like https://login.example.org/realms/staff");
        }
    }

    private static boolean isHttps(String url) {
        try {
            var uri = new URI(url);
            return "https".equals(uri.getScheme())
                    && uri.getRawAuthority() != null
                    && !uri.getRawAuthority().contains("@")
                    && uri.getRawQuery() == null
                    && uri.getRawFragment() == null;
        } catch (URISyntaxException _) {
            return false;
        }
    }

    static void authority(String where, String pem, Findings findings) {
        if (pem.contains("PRIVATE KEY") || !isReadable(pem)) {
            findings.error(
                    where,
                    "the text is not just certificates in PEM form",
                    "give the text of the CA certificate, not its path, and without its key");
        }
    }

    private static boolean isReadable(String pem) {
        try {
            return !CertificateText.read(pem).isEmpty();
        } catch (BadPemException _) {
            return false;
        }
    }
}

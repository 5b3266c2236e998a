package io.kha.internal.checks;

import io.kha.HttpProxy;
import io.kha.Secret;
import io.kha.internal.model.Draft;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.GivenText;
import io.kha.internal.util.Ip;
import io.kha.internal.util.NameForms;
import io.kha.internal.util.Shown;
import io.kha.transport.Engine;
import java.net.URL;
import java.util.List;
import java.util.regex.Pattern;

/** Checks the proxy and the logins of registries. No message repeats what may be a password. */
final class AccessCheck implements Check {
    private static final String LOGIN = "images.login";
    private static final Pattern URL = Pattern.compile("https?://(?:[A-Za-z0-9.-]+|\\[[0-9A-Fa-f:]+]):([0-9]{1,5})");

    @Override
    public void check(Draft draft, Findings findings) {
        draft.system().proxy().ifPresent(proxy -> proxy("system.proxy", proxy, findings));
        if (draft.kubeadm().hasApiserverProxy()) {
            apiserverProxy(draft, findings);
        }
        draft.images().logins().forEach((registry, login) -> {
            var where = registry.contains("@") ? LOGIN : LOGIN + "." + Shown.plain(registry);
            registry(where, registry, draft, findings);
            login(where, login.user(), login.password(), findings);
            if (!Secret.of(login.password().revealText()).equals(login.password())) {
                findings.error(where + ".password", "the password is not UTF-8", GivenText.REMEDY);
            }
        });
    }

    private static void apiserverProxy(Draft draft, Findings findings) {
        var where = "kubeadm.apiserverProxy";
        var proxy = draft.system().proxy();
        if (proxy.isEmpty()) {
            findings.error(
                    where,
                    "the hosts have no proxy",
                    Remedies.either("set system.proxy", KeyEdits.remove("this setting")));
        } else if (VersionCheck.lacks(draft, Release::takesPatches)) {
            findings.error(where, "the setting needs Kubernetes 1.22 or later", KeyEdits.remove("it"));
        } else if (draft.binaries() == null && proxy.get().password().isPresent()) {
            findings.error(
                    where,
                    "the proxy's password would be visible in the apiserver pods to everyone who can read pods in kube-system",
                    "let the proxy admit the hosts without credentials, or let masters reach the issuer directly");
        }
    }

    static void proxy(String where, HttpProxy proxy, Findings findings) {
        var url = URL.matcher(proxy.url());
        if (proxy.url().contains("@")) {
            findings.error(
                    where + ".url",
                    "the address contains credentials",
                    "remove the credentials from the address, and set " + findings.syntax(Remedy.USER_AND_PASSWORD));
        } else if (url.matches() && NameForms.web(proxy.url())) {
            findings.port(where + ".url", Integer.parseInt(url.group(1)));
        } else { // without a port curl takes 1080, and Go takes 80
            findings.error(
                    where + ".url",
                    Shown.quoted(proxy.url()) + " is not an http or https address with a port and without a path",
                    Corrections.proxy(proxy.url()));
        }
        if (proxy.user().isPresent() || proxy.password().isPresent()) {
            login(where, proxy.user().orElse(""), proxy.password().orElse(Secret.of("")), findings);
        }
        for (var name : proxy.noProxy()) {
            if (!NameForms.dnsName(name.replaceFirst("^\\.", ""))
                    && Ip.address(name).or(() -> Ip.network(name)).isEmpty()) {
                findings.error(
                        where + ".noProxy",
                        Shown.quoted(name) + " is not a name, a domain, an address or a network",
                        "list each entry separately, without * and without a port: mirror.example.org, .example.org, 10.0.0.0/8");
            }
        }
    }

    private static void registry(String where, String registry, Draft draft, Findings findings) {
        if (!NameForms.registry(registry)) {
            findings.error(
                    where,
                    "this is not a valid registry name",
                    "write the host without https:// and without a path, for example registry.example.org:5000");
        } else if (registry.endsWith(".docker.io") || registry.equals("hub.docker.com")) {
            findings.error(
                    where,
                    "images of Docker Hub have the registry docker.io, not " + registry,
                    KeyEdits.rename(where, "docker.io"));
        } else if (draft.uses(Engine.DOCKER)
                && draft.images().mirrors().values().stream()
                        .flatMap(List::stream)
                        .anyMatch(mirror -> mirror.endsWith("//" + registry))) {
            findings.warning(
                    where,
                    "Docker uses these credentials only for images that name " + registry + ", not for the mirror",
                    "use the mirror's host in the image names, or use containerd");
        }
    }

    static void login(String where, String user, Secret password, Findings findings) {
        if (user.isEmpty()) {
            findings.error(where + ".user", "the user is missing", "set the user whose password this is");
        } else if (user.contains(":")) {
            findings.error(
                    where + ".user",
                    "the user has a colon, which basic authentication does not allow",
                    "set user and password separately");
        } else {
            findings.text(where + ".user", user);
        }
        if (password.revealText().isEmpty()) {
            findings.error(where + ".password", "the password is missing or empty", "set the user's password");
        } else if (password.revealText().endsWith("\n")) {
            findings.error(where + ".password", "the password ends with a line break", "remove the line break");
        } else if (!password.revealText().startsWith("{")
                && !password.revealText().equals(password.revealText().strip())) {
            findings.warning(
                    where + ".password",
                    "the password begins or ends with whitespace",
                    "remove the whitespace, unless it is part of the password");
        }
    }
}

package io.kha.internal.definition;

import io.kha.HttpProxy;
import io.kha.Images;
import io.kha.RegistryLogin;
import io.kha.Secret;
import io.kha.internal.util.Shown;
import java.util.Map;

/** The keys for the proxy and for the logins of registries. */
final class AccessSettings {
    static final String PASSWORD =
            "The source of the password, such as {env: NAME} or {file: PATH}. The password itself must not be written here.";

    static final Codec<HttpProxy> PROXY = new SectionCodec<>(
            Section.by(
                            "",
                            "url",
                            "http://proxy.example.org:3128",
                            "The URL of the proxy, with its port and without credentials.",
                            Scalars.TEXT,
                            HttpProxy::url,
                            HttpProxy::at)
                    .optional(
                            "user",
                            "kha",
                            "The user name for basic authentication.",
                            Scalars.FLAG,
                            HttpProxy::user,
                            HttpProxy::user)
                    .optional(
                            "password",
                            "{file: proxy-password}",
                            PASSWORD,
                            ContentCodec.PASSWORD,
                            HttpProxy::password,
                            HttpProxy::password)
                    .key(
                            "noProxy",
                            "[.example.org]",
                            "Host names, domains, addresses and CIDRs that the hosts reach without the proxy. kha adds the cluster's own addresses and networks.",
                            new ListCodec<>(Scalars.TEXT),
                            HttpProxy::noProxy,
                            (proxy, names) -> proxy.noProxy(names.toArray(String[]::new))),
            true);

    static final Section<RegistryLogin, RegistryLogin> LOGIN = Section.of(() -> new RegistryLogin("", Secret.of("")))
            .required(
                    "user",
                    "kha",
                    "The user name for the registry or chart repository.",
                    Scalars.FLAG,
                    RegistryLogin::user,
                    (login, user) -> new RegistryLogin(user, login.password()))
            .required(
                    "password",
                    "{file: registry-password}",
                    PASSWORD,
                    ContentCodec.PASSWORD,
                    RegistryLogin::password,
                    (login, password) -> new RegistryLogin(login.user(), password));

    static final Codec<Map<String, RegistryLogin>> LOGINS = new MapCodec<>(
            new SectionCodec<>(LOGIN),
            registry -> Shown.plain(registry) + ": {user: kha, password: {file: registry-password}}");

    private AccessSettings() {}

    static Images withLogins(Images images, Map<String, RegistryLogin> logins) {
        var with = images;
        for (var each : logins.entrySet()) {
            with = with.login(
                    each.getKey(), each.getValue().user(), each.getValue().password());
        }
        return with;
    }
}

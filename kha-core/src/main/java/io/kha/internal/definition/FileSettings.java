package io.kha.internal.definition;

import static io.kha.internal.definition.Scalars.TEXT;

import io.kha.ConfigFile;
import io.kha.Kubeadm;
import io.kha.Kubeadm.Component;
import io.kha.Oidc;
import io.kha.Secret;
import io.kha.internal.util.LineEndings;
import io.kha.internal.util.Shown;
import io.kha.transport.Content;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** The keys for files of the control plane and of hosts, and for an issuer of tokens. */
final class FileSettings {
    private static final Section<ConfigFile, ConfigFile> OF_TEXT = Section.by(
            "",
            "text",
            "\"KEY=value\\n\"",
            "The content of the file, written inline. Plans show this content.",
            Scalars.FLAG,
            file -> ((Content.Text) file.content()).text(),
            ConfigFile::text);

    private static final Section<ConfigFile, ConfigFile> OF_FILE = Section.of(() -> ConfigFile.copy(Secret.of("")))
            .required(
                    "file",
                    "webhook.yaml",
                    "A text file to copy from the machine that runs kha. Its text is private unless you set public.",
                    new CopyCodec(),
                    file -> file,
                    (_, file) -> file)
            .optional(
                    "public",
                    "true",
                    "Whether plans show the text of the copied file, and all users of the hosts can read it. Default: false.",
                    Scalars.SWITCH,
                    file -> Section.unless(!file.isPrivateCopy(), false),
                    (file, open) -> open ? file.asPublic() : file);

    private static final Section<ConfigFile, ConfigFile> OF_SECRET = Section.by(
            Secret.of(""),
            "secret",
            "{file: webhook.conf}",
            "The source of secret content, such as {file: PATH}. kha never prints this content.",
            new ContentCodec<Secret>(true, bytes -> Secret.of(LineEndings.scriptToLf(bytes)), _ -> ""),
            file -> ((Content.Hidden) file.content()).secret(),
            ConfigFile::secret);

    /** Files by their names or paths. */
    static final Codec<Map<String, ConfigFile>> FILES = new MapCodec<>(
            ChoiceCodec.<ConfigFile>correcting(_ -> Optional.of(Correction.ANY_FILE))
                    .or(withMode(OF_TEXT), file -> Optional.of(file).filter(FileSettings::isInline))
                    .or(withMode(OF_FILE), file -> Optional.of(file).filter(FileSettings::isCopy))
                    .or(withMode(OF_SECRET), Optional::of),
            name -> Shown.plain(name) + ": {file: PATH}");

    static final Section<Kubeadm, Kubeadm> OF_PROGRAMS = ComponentKeys.ofControlPlane(FileSettings::with);

    static final Section<Oidc, Oidc> OIDC = Section.<Oidc, String>by(
                    "",
                    "issuer",
                    "https://login.example.org",
                    "The https URL of the OIDC issuer, exactly as in the iss claim of its tokens.",
                    TEXT,
                    Oidc::issuer,
                    Oidc::issuer)
            .required(
                    "clientId",
                    "kubernetes",
                    "The OIDC client ID that tokens must be issued for.",
                    TEXT,
                    Oidc::clientId,
                    Oidc::clientId)
            .key(
                    "ca",
                    "{file: login-ca.crt}",
                    "The CA certificates that verify the OIDC issuer's TLS certificate. Default: the CAs that the masters trust.",
                    ContentCodec.CERTIFICATE,
                    Oidc::ca,
                    Oidc::ca)
            .key(
                    "usernameClaim",
                    "email",
                    "The token claim to use as the user name. Default: sub.",
                    TEXT,
                    Oidc::usernameClaim,
                    Oidc::usernameClaim)
            .key(
                    "usernamePrefix",
                    "\"oidc:\"",
                    "The prefix that is added to user names, or \"-\" for no prefix. Default: none if usernameClaim is email, otherwise the issuer URL followed by #.",
                    TEXT,
                    Oidc::usernamePrefix,
                    Oidc::usernamePrefix)
            .key(
                    "groupsClaim",
                    "groups",
                    "The token claim that lists the user's groups. Default: none.",
                    TEXT,
                    Oidc::groupsClaim,
                    Oidc::groupsClaim)
            .optional(
                    "groupsPrefix",
                    "\"oidc:\"",
                    "The prefix that is added to group names, so that the issuer cannot name system:masters; an empty text for none. Default: oidc:, except in a cluster that was adopted or built without it.",
                    TEXT,
                    Oidc::groupsPrefix,
                    Oidc::groupsPrefix);

    private FileSettings() {}

    private static boolean isCopy(ConfigFile file) {
        return file.isPrivateCopy() || file.source().isPresent();
    }

    private static boolean isInline(ConfigFile file) {
        return file.content() instanceof Content.Text && !isCopy(file);
    }

    /** A private copy's mode is written even if it is 0600, because hosts may choose another for a copy without one. */
    private static Optional<String> writtenMode(ConfigFile file) {
        if (file.isPrivateCopy()) {
            return Optional.of(file.mode()).filter(_ -> !file.hasAutomaticMode());
        }
        return Section.unless(file.mode(), file.content() instanceof Content.Text ? "0644" : "0600");
    }

    private static Section<ConfigFile, ConfigFile> withMode(Section<ConfigFile, ConfigFile> section) {
        return section.optional(
                        "mode",
                        "\"0755\"",
                        "The permissions, in octal. Default: 0644 for inline text and public files, otherwise 0600.",
                        TEXT,
                        FileSettings::writtenMode,
                        ConfigFile::mode)
                .key(
                        "mastersOnly",
                        "true",
                        "Whether only the masters get a file of system.files. Default: false.",
                        Scalars.SWITCH,
                        ConfigFile::isMastersOnly,
                        ConfigFile::mastersOnly);
    }

    private static Section<Kubeadm, Kubeadm> with(Section<Kubeadm, Kubeadm> section, String name, Component program) {
        return section.key(
                name,
                "{webhook.yaml: {file: webhook.yaml}}",
                "Files for this component, keyed by file name. In a flag, refer to a file as "
                        + Kubeadm.path(program, "NAME") + ".",
                FILES,
                kubeadm -> kubeadm.files(program),
                (kubeadm, files) ->
                        added(kubeadm, files, (to, file) -> to.file(program, file.getKey(), file.getValue())));
    }

    /** Returns settings with the files of other settings. */
    static Kubeadm copied(Kubeadm from, Kubeadm to) {
        var with = to;
        for (var program : Component.values()) {
            with = added(with, from.files(program), (it, file) -> it.file(program, file.getKey(), file.getValue()));
        }
        return with;
    }

    /** Calls a setter for each entry. */
    static <T, V> T added(T value, Map<String, V> entries, BiFunction<T, Map.Entry<String, V>, T> setter) {
        var with = value;
        for (var entry : entries.entrySet()) {
            with = setter.apply(with, entry);
        }
        return with;
    }
}

package io.kha.internal.definition;

import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.Secret;
import io.kha.internal.model.UnreadSecrets;
import io.kha.internal.pki.DerText;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.userfiles.ArmouredKey;
import io.kha.internal.userfiles.ContentOrigin;
import io.kha.internal.userfiles.GivenFile;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.GivenText;
import io.kha.internal.util.Shown;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Reads certificates and keys from a file, an environment variable or the caller's secrets. Only public ones may be in the document itself.
 *
 * @param secret whether the content must not be in the document
 * @param decoder converts the bytes of a file
 * @param encoder returns the text for the document; unused for secrets
 * @param flaw finds what the decoder would misread
 */
record ContentCodec<T>(
        boolean secret, Function<byte[], T> decoder, Function<T, String> encoder, Function<byte[], Optional<Flaw>> flaw)
        implements Codec<T> {
    /** Why content cannot be used, without quoting it. */
    record Flaw(String what, String remedy) {
        static Optional<Flaw> ofText(byte[] bytes) {
            return GivenText.trouble(bytes).map(what -> new Flaw(what, GivenText.REMEDY));
        }
    }

    /** For content that the model's checks parse, which may be binary. */
    ContentCodec(boolean secret, Function<byte[], T> decoder, Function<T, String> encoder) {
        this(secret, decoder, encoder, _ -> Optional.empty());
    }

    private static final Map<String, String> KINDS = kinds();
    private static final Pattern JSON_FILE = Pattern.compile("\\s*\\{|e[wy][A-Za-z0-9+/]{58,}\\R");

    /** A certificate, in PEM form or as a DER file. */
    static final Codec<String> CERTIFICATE = new ContentCodec<>(false, b -> GivenText.of(DerText.pem(b)), text -> text);

    /** A CA of the cluster keeps its line endings: masters may have a copy of the very file. kha itself writes it with LF. */
    static final Codec<String> CA = new ContentCodec<>(false, b -> GivenText.verbatim(DerText.pem(b)), text -> text);

    /** A private key, in the same forms. */
    static final Codec<Secret> KEY = new ContentCodec<>(true, b -> Secret.of(DerText.pem(b)), _ -> "");

    /** A password. The line ends and blank lines that editors and `echo` leave in a file are no part of it. */
    static final Codec<Secret> PASSWORD = new ContentCodec<>(
            true, b -> Secret.of(password(b)), _ -> "", b -> Flaw.ofText(b).or(() -> severalLines(password(b))));

    /** The public key of an apt repository. */
    static final Codec<String> APT_KEY = new ContentCodec<>(false, bytes -> ArmouredKey.of(bytes), text -> text);

    private static String password(byte[] bytes) {
        var text = GivenText.of(bytes);
        var lines = text.lines().filter(line -> !line.isBlank()).toList();
        return lines.size() == 1 ? lines.getFirst() : text.stripTrailing();
    }

    /** Google's registries take a whole JSON file as the password, also as {@code base64} prints it. */
    private static Optional<Flaw> severalLines(String password) {
        return password.lines().count() > 1 && !JSON_FILE.matcher(password).lookingAt()
                ? Optional.of(new Flaw("the password has several lines", "leave only the line with the password"))
                : Optional.empty();
    }

    private static Map<String, String> kinds() {
        var kinds = new LinkedHashMap<String, String>();
        kinds.put(
                "file",
                "A file on the machine that runs kha. A relative path starts at the directory of the definition file that contains it.");
        kinds.put("env", "An environment variable of the process that runs kha.");
        kinds.put("secret", "The name of a secret that your Java application passes to Definition.read.");
        return kinds;
    }

    @Override
    public Optional<T> read(Value value, String example, ReadContext context) {
        if (value instanceof Value.Scalar scalar && !value.isEmpty()) {
            return inline(scalar, context);
        }
        if (value instanceof Value.Fields given && given.fields().size() == 1) {
            var only = given.fields().entrySet().iterator().next();
            var kind = only.getKey();
            var name = only.getValue();
            if (name instanceof Value.Scalar text && ValueNames.isPem(text.text())) {
                return inline(text, context);
            }
            if (KINDS.containsKey(kind)) {
                return Scalars.FLAG
                        .read(name, kind + ": ...", context)
                        .filter(_ -> kind.equals("file") || context.offers(kind, name))
                        .flatMap(text -> mayLack(value, context) && isMissing(kind, text, name, context)
                                ? Optional.of(standIn(value, name, context))
                                : bytes(kind, text, name, context))
                        .filter(bytes -> isSound(bytes, name, context))
                        .filter(bytes -> isFilled(bytes, kind, name, context))
                        .map(decoder)
                        .map(content -> remembered(content, value, kind, name, context));
            }
        }
        context.error(
                value,
                "the source of the content is missing",
                "write {file: PATH}, or {env: NAME} for an environment variable");
        return Optional.empty();
    }

    @Override
    public boolean isSecret() {
        return secret;
    }

    /** A file is remembered by its absolute path, because the written definition may go to any folder. */
    private T remembered(T content, Value setting, String kind, Value source, ReadContext context) {
        var name = kind.equals("file")
                ? Scalars.PATH
                        .read(source, "", context)
                        .map(file -> file.toAbsolutePath().toString())
                : Scalars.FLAG.read(source, "", context);
        name.ifPresent(
                it -> context.sources.origins().add(new ContentOrigin(setting.where(), content, Map.of(kind, it))));
        return content;
    }

    private static boolean mayLack(Value setting, ReadContext context) {
        return context.purpose == Purpose.VALIDATE
                || (context.purpose == Purpose.INSPECT && UnreadSecrets.mayInclude(setting.where()));
    }

    private boolean isMissing(String kind, String name, Value source, ReadContext context) {
        context.named(source, name);
        return switch (kind) {
            case "file" ->
                decoder.apply(UnreadSecrets.TEXT.getBytes(StandardCharsets.UTF_8)) instanceof Secret
                        && Scalars.PATH
                                .read(source, "file: ca.key", context)
                                .filter(file -> !Files.isReadable(file))
                                .isPresent();
            case "env" -> context.variable(name).orElse("").isBlank();
            default -> context.secrets().map(all -> all.apply(name)).isEmpty();
        };
    }

    private static byte[] standIn(Value setting, Value source, ReadContext context) {
        context.warning(
                source,
                ValueNames.what(source) + " is not available here, and was not checked",
                "make it available before you plan or apply");
        // A key is checked together with its certificate, or with the other keys of its list.
        context.markInvalid(setting.where().replaceFirst("(?<=Ca|credentials)\\.\\w+$|\\[\\d+]$", ""));
        return UnreadSecrets.TEXT.getBytes(StandardCharsets.UTF_8);
    }

    private boolean isSound(byte[] bytes, Value source, ReadContext context) {
        var found = flaw.apply(bytes);
        found.ifPresent(it -> context.error(source, ValueNames.what(source) + ": " + it.what(), it.remedy()));
        return found.isEmpty();
    }

    /** CI gives an empty variable for a secret that it does not have, and no plan shows that. Empty files of texts have their own checks. */
    private boolean isFilled(byte[] bytes, String kind, Value source, ReadContext context) {
        boolean file = kind.equals("file");
        boolean empty = decoder.apply(bytes) instanceof Secret read
                ? read.revealText().isBlank()
                : !file && new String(bytes, StandardCharsets.UTF_8).isBlank();
        if (empty) {
            context.error(
                    source,
                    (kind.equals("env") ? "environment variable" : kind) + " " + ValueNames.what(source) + " is empty",
                    file
                            ? "put the secret into the file, or correct the path"
                            : "check the name, and that the process that runs kha can read the value");
        }
        return !empty;
    }

    /** Reads content that is in the document itself. Messages repeat nothing of a secret. */
    private Optional<T> inline(Value.Scalar scalar, ReadContext context) {
        if (secret) {
            refuse(scalar, context);
            return Optional.empty();
        }
        if (!ValueNames.isPem(scalar.text())) {
            context.error(scalar, Shown.quoted(scalar.text()) + " is not in PEM form", Meant.file(scalar));
            return Optional.empty();
        }
        return Optional.of(decoder.apply(scalar.text().getBytes(StandardCharsets.UTF_8)));
    }

    /** Reports a secret in plain text. */
    static void refuse(Value secret, ReadContext context) {
        context.error(
                secret,
                "secrets are not allowed in a definition",
                "write where the secret is, "
                        + (secret.where().endsWith("ssh.key") ? "the path of its file" : "{file: PATH} or {env: NAME}")
                        + ", and replace the secret if others could read the definition");
    }

    private static Optional<byte[]> bytes(String kind, String name, Value value, ReadContext context) {
        context.named(value, name);
        return switch (kind) {
            case "file" -> fromFile(value, context);
            case "env" -> fromVariable(name, value, context);
            default -> asked(name, value, context);
        };
    }

    private static Optional<byte[]> fromFile(Value value, ReadContext context) {
        return Scalars.PATH.read(value, "file: ca.key", context).flatMap(path -> {
            var file = GivenFile.read(path);
            if (!file.trouble().isEmpty()) {
                context.error(value, file.trouble(), "correct the path");
                return Optional.empty();
            }
            return Optional.of(file.bytes());
        });
    }

    private static Optional<byte[]> fromVariable(String name, Value value, ReadContext context) {
        var text = context.variable(name);
        if (text.isEmpty()) {
            context.error(
                    value,
                    "environment variable " + Shown.quoted(name) + " is not set",
                    "set the variable in the environment that kha runs in, or correct its name");
        } else if (text.get().indexOf('\ufffd') >= 0) {
            context.error(
                    value,
                    "environment variable " + Shown.quoted(name)
                            + " has characters that the locale of the process cannot represent",
                    "run kha with LC_ALL=C.UTF-8, or use {file: PATH}");
            return Optional.empty();
        }
        return text.map(t -> t.getBytes(StandardCharsets.UTF_8));
    }

    private static Optional<byte[]> asked(String name, Value value, ReadContext context) {
        if (context.secrets().isEmpty()) {
            context.error(
                    value,
                    "{secret: NAME} cannot be used here. The application that runs kha provides no secrets",
                    "write {file: ...} or {env: ...}" + Remedy.SECRETS.in(context.wording));
            return Optional.empty();
        }
        var secret = Optional.ofNullable(context.secrets().get().apply(name));
        if (secret.isEmpty()) {
            context.error(value, "secret " + Shown.quoted(name) + " was not found", "correct the name");
        }
        return secret.map(Secret::reveal);
    }

    @Override
    public Object write(T value, String where, SecretReferences references) {
        if (!secret) {
            return encoder.apply(value);
        }
        var reference = references.of(where, value);
        if (reference == null || reference.size() != 1 || !KINDS.keySet().containsAll(reference.keySet())) {
            throw KhaException.about(Diagnostics.of(where + " is a secret, which cannot be written into a definition")
                    .withDetail(
                            ". ",
                            "Name the file, the environment"
                                    + " variable or the secret that has the key:"
                                    + " Definition.toYaml(cluster, where -> Map.of(\"file\", where)), or \"env\" or \"secret\"")
                    .withCode(ErrorCode.UNSUPPORTED));
        }
        return reference;
    }

    @Override
    public Map<String, Object> schema() {
        var kinds = new ArrayList<Object>();
        if (!secret) {
            kinds.add(Schema.of("type", "string", "pattern", "-----BEGIN"));
        }
        KINDS.forEach((kind, description) -> kinds.add(Schema.of(
                "type",
                "object",
                "additionalProperties",
                false,
                "required",
                List.of(kind),
                "properties",
                Schema.of(kind, Schema.of("type", "string", "description", description)))));
        return Schema.of("anyOf", kinds);
    }
}

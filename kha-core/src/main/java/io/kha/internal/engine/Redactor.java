package io.kha.internal.engine;

import static io.kha.internal.util.JsonTrees.asText;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Downloads;
import io.kha.ExistingEtcd;
import io.kha.Gate;
import io.kha.Highlight;
import io.kha.Kubeadm;
import io.kha.Secret;
import io.kha.internal.model.ChartValues;
import io.kha.internal.model.Charts;
import io.kha.internal.render.Templates;
import io.kha.internal.userfiles.AllManifests;
import io.kha.internal.userfiles.ManifestSecrets;
import io.kha.internal.util.Base64Text;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Logins;
import io.kha.internal.util.SecretRule;
import io.kha.internal.util.Shown;
import io.kha.internal.util.YamlTrees;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.TransportException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * Masks secrets in what hosts and the API say: those of the definition, those that it was told of, and whatever {@link SecretRule} knows by
 * its content. A known secret is also found URL-encoded, escaped as in JSON, and in base64. The time grows
 * with the length of the text only. Used by one thread at a time.
 */
public final class Redactor {
    private static final Set<String> PUBLIC = Set.of("apiVersion", "kind", "metadata", "type");

    /** Control characters, and the colors that kubeadm prints even without a terminal. */
    private static final Pattern CONTROL = Pattern.compile("\\e\\[[0-9;]{0,16}m|[\\p{Cc}&&[^\\n\\t]]");

    /** The words that kha's messages and those of a cluster's programs use most, in lower case. */
    private static final Set<String> ORDINARY =
            Set.of(Templates.text("ordinary-words").strip().split("\\s+"));

    /** A value within a config file or a flag. */
    private static final Pattern SETTING = Pattern.compile("[=:][ \"']*+([^\\s\"',;&]{8,}+)");

    /** Helm and the API quote refused patches, which also have former and generated values. */
    private static final List<Pattern> DATA = List.of(Pattern.compile("\"(?:data|stringData)\\\\*\":\\{([^}]*+)"));

    /** Without these values nobody can tell why a pod does not start. */
    private static final Pattern POD_FIELD = Pattern.compile(
            "\\b(tolerations\\[|(nodeSelector|affinity|resources\\.(limits|requests))\\.|(image(\\.(registry|repository|tag))?|storageClass(Name)?)$)");

    private static final Pattern SYSTEM_PATH = Pattern.compile("/(dev|etc|opt|proc|run|sys|usr|var)(/[\\w./-]*)?");

    /** Names that the definition gives away anyway. */
    private final Set<String> names = new HashSet<>();

    /** For secrets that are ordinary words. To mask each occurrence would garble messages, and the gaps would tell the word. */
    private final Map<String, Pattern> places = new HashMap<>();

    private final KnownTexts known = new KnownTexts();

    /** The definition, until the first text is cleaned. */
    @Nullable
    private Cluster unread;

    /** Knows the hidden values of charts. Most are names, which kha's own sentences need, so only {@link #output} asks it. */
    @Nullable
    private Redactor values;

    private List<Chart> charts = List.of();

    Redactor() {}

    /** Returns a redactor that knows the passwords and keys of a definition. */
    public static Redactor of(Cluster cluster) {
        var redactor = new Redactor();
        redactor.unread = cluster;
        redactor.charts = Charts.of(cluster);
        return redactor;
    }

    private void learn(Cluster cluster) {
        names.add(cluster.name());
        cluster.hosts().forEach(host -> names.addAll(List.of(host.name(), host.address())));
        names.addAll(
                List.of(cluster.endpoint().address(), "" + cluster.endpoint().port(), "true", "false"));
        Stream.of(cluster.system().proxy(), cluster.downloads().flatMap(Downloads::proxy))
                .flatMap(Optional::stream)
                .forEach(proxy -> proxy.password()
                        .ifPresent(password -> login(proxy.user().orElse(""), password.revealText())));
        cluster.downloads()
                .ifPresent(downloads -> downloads
                        .password()
                        .ifPresent(password -> login(downloads.user().orElse(""), password.revealText())));
        cluster.images()
                .logins()
                .values()
                .forEach(it -> login(it.user(), it.password().revealText()));
        cluster.system().repositories().values().stream()
                .flatMap(text -> Logins.passwords(text).stream())
                .forEach(this::password);
        cluster.kubeadm().encryptionKeys().forEach(this::learn);
        Stream.concat(
                        Stream.of(cluster.system().files()),
                        Stream.of(Kubeadm.Component.values()).map(cluster.kubeadm()::files))
                .flatMap(files -> files.values().stream())
                .forEach(file -> {
                    if (file.content() instanceof Content.Hidden hidden) {
                        learn(hidden.secret());
                    }
                });
        cluster.etcd().existing().flatMap(ExistingEtcd::credentials).ifPresent(given -> learn(given.key()));
        charts.forEach(chart -> chart.secretValues().values().forEach(it -> password(it.revealText())));
        charts.forEach(chart ->
                chart.login().ifPresent(it -> login(it.user(), it.password().revealText())));
        // Only their keys suggest that these are secret, so short ones do not count.
        charts.forEach(chart -> ChartValues.passwords(chart).forEach(it -> learn(Secret.of(it))));
        Stream.of(Kubeadm.Component.values())
                .flatMap(program -> cluster.kubeadm().extraArgs(program).entrySet().stream())
                .flatMap(flag -> SecretRule.inTree(flag.getKey(), StringNode.valueOf(flag.getValue())).stream())
                .forEach(this::lines);
        var pki = cluster.pki();
        Stream.of(pki.clusterCa(), pki.etcdCa(), pki.frontProxyCa())
                .flatMap(Optional::stream)
                .forEach(authority -> learn(authority.key()));
        var manifests = new ArrayList<>(AllManifests.texts(cluster).toList());
        for (var gate : Lists.concat(
                cluster.maintenance().beforeDrain(), cluster.maintenance().afterReturn())) {
            if (gate.kind() == Gate.Kind.JOB) {
                manifests.add(gate.text());
            } else {
                SecretRule.inText(gate.text()).forEach(this::lines);
            }
        }
        var found = manifests.stream().map(ManifestSecrets::suspected).toList();
        // A field such as `secret` may only name another object, which messages have to name too.
        found.forEach(it -> names.addAll(it.objects()));
        found.forEach(it -> it.secrets().forEach(this::value));
    }

    private void login(String user, String password) {
        names.add(user);
        password(password);
        if (isOrdinary(password)) {
            known.add(user + ":" + password);
        }
        known.add(Base64Text.encode(user + ":" + password));
    }

    /** Unlike a line of a file, a password is a secret however short it is. */
    private void password(String password) {
        learn(Secret.of(password));
        spellings(password.strip());
    }

    /** Remembers every line of a secret, and the whole in base64. */
    public void learn(Secret secret) {
        lines(secret.revealText());
        var bytes = secret.reveal();
        for (var base64 : List.of(Base64.getEncoder(), Base64.getUrlEncoder())) {
            lines(base64.encodeToString(bytes));
            // As a part of a longer text, the secret begins anywhere in a group of three bytes.
            for (int from = 0; from < 3 && from < bytes.length; from++) {
                lines(base64.encodeToString(Arrays.copyOfRange(bytes, from, from + (bytes.length - from) / 3 * 3)));
            }
        }
    }

    /**
     * Remembers the secrets of an operation: every line, and for an object of the API every value except those that identify the object.
     */
    void learn(Op op) {
        if (op.content() instanceof Content.Hidden hidden) {
            var text = hidden.secret().revealText();
            lines(text);
            if (op instanceof Op.Api) {
                object(text);
            }
        }
    }

    private void lines(String text) {
        text.lines()
                .map(String::strip)
                .filter(line -> line.length() >= KnownTexts.SHORTEST && !line.startsWith("-----"))
                .forEach(this::spellings);
    }

    /** Adds what a line is after {@link #clean} has removed control characters, and after {@link Escapes} were undone. */
    private void spellings(String line) {
        if (isOrdinary(line)) {
            places.put(line, asPassword(line));
            return;
        }
        var plain = CONTROL.matcher(line).replaceAll("");
        var bytes = new String(line.getBytes(UTF_8), ISO_8859_1);
        Stream.of(plain, bytes, bytes.replace(' ', '+')).distinct().forEach(known::add);
    }

    private boolean isOrdinary(String word) {
        return !word.isEmpty()
                && (names.contains(word)
                        || ORDINARY.contains(Character.toLowerCase(word.charAt(0)) + word.substring(1)));
    }

    private void object(String text) {
        for (var document : YamlTrees.ifReadable(text)) {
            document.properties().stream()
                    .filter(field -> !PUBLIC.contains(field.getKey()))
                    .forEach(field -> values(field.getValue()));
            if (document.isArray()) { // a patch that is a list of changes
                document.forEach(change -> values(change.path("value")));
            }
        }
    }

    private void values(JsonNode node) {
        if (node.isContainer()) {
            node.forEach(this::values);
        } else {
            value(asText(node));
        }
    }

    private void value(String text) {
        lines(text);
        try {
            lines(Base64Text.decode(text));
        } catch (IllegalArgumentException _) {
            return; // not in base64, as the data of a Secret is
        }
    }

    /** Returns the text without secrets and without control characters other than line feeds and tabs. */
    public String clean(String text) {
        return Shown.lines(masked(CONTROL.matcher(text).replaceAll("")));
    }

    /** The same for what a program has said, which may quote any value of a chart. */
    public String output(String text) {
        var plain = CONTROL.matcher(text).replaceAll("");
        var secret = secrets(plain);
        if (!charts.isEmpty()) {
            secret.or(chartValues().secrets(plain));
        }
        secret.or(SecretRule.places(plain, DATA));
        return Shown.lines(SecretRule.masked(plain, secret));
    }

    private Redactor chartValues() {
        if (values == null) {
            var all = new Redactor();
            charts.forEach(chart -> all.names.addAll(List.of(chart.name(), chart.namespace())));
            all.names.addAll(names);
            charts.stream()
                    .flatMap(chart -> ChartValues.hidden(chart).entrySet().stream())
                    .filter(it -> it.getValue().length() > 3
                            && !POD_FIELD.matcher(it.getKey()).find())
                    .map(Map.Entry::getValue)
                    .flatMap(text -> Stream.concat(
                            Stream.of(text), SETTING.matcher(text).results().map(it -> it.group(1))))
                    .filter(text ->
                            !all.isOrdinary(text) && !SYSTEM_PATH.matcher(text).matches())
                    .forEach(text -> {
                        all.password(text);
                        all.value(text);
                    });
            values = all;
        }
        return values;
    }

    /** Returns the text without secrets, for callers that escape its control characters. */
    public String masked(String text) {
        return SecretRule.masked(text, secrets(text));
    }

    /** Loggers print causes too. If any has a secret, one exception with the masked stack trace replaces them. */
    TransportException masked(TransportException e) {
        var trace = new StringWriter();
        e.printStackTrace(new PrintWriter(trace));
        var shown = masked(trace.toString());

        return shown.equals(trace.toString())
                ? e
                : new TransportException(
                        e.kind(), e.host(), masked(e.reason()), e.code().exception(shown));
    }

    private BitSet secrets(String text) {
        if (unread != null) {
            learn(unread);
            unread = null;
        }
        var secret = known.in(text);
        for (var escapes : Escapes.values()) {
            secret.or(escapes.search(text, known::in));
        }
        secret.or(SecretRule.byContent(text));
        places.forEach((word, place) -> place.matcher(text).results().forEach(it -> {
            int end = Math.max(it.end(1), it.end(2));
            secret.set(end - word.length(), end);
        }));
        return secret;
    }

    Highlight clean(Highlight it) {
        return Highlight.of(
                        it.kind(),
                        masked(it.subject()),
                        masked(it.before()),
                        masked(it.after()),
                        it.hosts(),
                        masked(it.toString()))
                .withAction(
                        it.action(), it.components().stream().map(this::masked).toList());
    }

    /** Finds a word in the places of a password: after its name, or as all of a value or a line. */
    private static Pattern asPassword(String word) {
        return Pattern.compile(
                ("(?m)(?i:pass(?:word|wd|phrase)?|pwd|secret|token)(?: is)?[\\\\\"' =:]{1,8}(%1$s)(?![\\w/-]|\\.\\w)"
                                + "|(?:^|[=:])[\"' ]{0,8}(%1$s)[\"']?\\.?$")
                        .formatted(Pattern.quote(word)));
    }
}

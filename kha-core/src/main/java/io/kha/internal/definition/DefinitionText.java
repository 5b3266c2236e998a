package io.kha.internal.definition;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.Secret;
import io.kha.SshLogin;
import io.kha.Wording;
import io.kha.internal.checks.Validation;
import io.kha.internal.model.Draft;
import io.kha.internal.userfiles.GivenManifest;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.SecretRule;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Reads a cluster's definition from text, and writes one. */
public final class DefinitionText {
    private final Cluster.Builder builder;
    private final ReadContext context;

    private DefinitionText(Cluster.Builder builder, ReadContext context) {
        this.builder = builder.ssh(common -> common.hosts(context.logins));
        this.context = context;
    }

    /**
     * Reads YAML or JSON. Reports mistakes in the text as {@link #problems}, not as exceptions.
     *
     * @param secrets the caller's secrets by name; empty if the caller has none
     */
    public static DefinitionText read(
            List<Path> files, Optional<Function<String, Secret>> secrets, Wording wording, Purpose purpose) {
        var context = new ReadContext(secrets, wording, purpose, null);
        var layers = new Layers(context);
        files.forEach(layers::add);
        return of(layers, context);
    }

    /** The same for a text. */
    public static DefinitionText parse(String text, Optional<Function<String, Secret>> secrets, Wording wording) {
        var context = new ReadContext(secrets, wording, Purpose.CHANGE, null);
        var layers = new Layers(context);
        layers.add(Layer.TEXT, Objects.requireNonNull(text, "text"));
        return of(layers, context);
    }

    /** A text with its name, or else the path of a file. */
    public record Part(String name, Optional<String> text) {}

    /** The same for a definition that is not trusted. */
    public static DefinitionText confined(
            List<Part> parts,
            Confinement confinement,
            Optional<Function<String, Secret>> secrets,
            Wording wording,
            Purpose purpose) {
        var context = new ReadContext(secrets, wording, purpose, confinement);
        var layers = new Layers(context);
        for (var part : parts) {
            var layer = confinement.layer(part.name());
            if (part.text().isPresent()) {
                layers.add(layer, part.text().get());
                context.top = layer;
            } else {
                layers.addIfAllowed(Path.of(part.name()));
            }
        }
        return of(layers, context);
    }

    static DefinitionText of(Layers layers, ReadContext context) {
        var builder = layers.merged().map(fields -> Settings.CLUSTER.read(fields, context));
        if (builder.isEmpty()) {
            context.stop();
        }
        return new DefinitionText(builder.orElseGet(() -> Cluster.builder("")), context);
    }

    /** Returns the cluster, without the settings that could not be read. */
    public Cluster.Builder builder() {
        return builder;
    }

    /** Returns what a message calls the definition. */
    public String name() {
        return context.name();
    }

    /** Returns how the text names its files and secrets. */
    public Sources sources() {
        return context.sources;
    }

    /** Returns the problems of the text and those that the model's checks found, with their lines, in the order of the text. */
    public List<Located> problems(Draft draft) {
        var model = context.isStopped()
                ? List.<Diagnostic>of()
                : Validation.ofDocument(draft, Instant.now(), context.wording);
        if (context.all(model).stream().noneMatch(it -> it.diagnostic().isError())) {
            context.checkAddresses(draft);
        }
        return context.all(model);
    }

    /** Returns what stands in for the download of a URL. */
    public Optional<GivenManifest> manifest(URI url) {
        return Optional.ofNullable(context.manifests.get(url));
    }

    /** Returns a cluster as YAML. */
    public static String yaml(Draft cluster, SecretReferences references) {
        return withoutKeys(DocumentWriter.yaml(document(cluster, references)));
    }

    /** Returns a cluster as JSON. */
    public static String json(Draft cluster, SecretReferences references) {
        return withoutKeys(DocumentWriter.json(document(cluster, references)));
    }

    private static String withoutKeys(String text) {
        if (SecretRule.hasPrivateKey(text)) {
            throw KhaException.about(Diagnostics.of(
                            "a flag or field of the cluster has a private key, which cannot be written into a definition")
                    .withDetail(". ", "Put the key in a file, and give the component the path of that file")
                    .withCode(ErrorCode.UNSUPPORTED));
        }
        return text;
    }

    static Map<String, Object> document(Draft cluster, SecretReferences references) {
        return Settings.CLUSTER.write(
                cluster,
                "",
                new WithLogins(references, new HashMap<>(cluster.ssh().hosts())));
    }

    /** Gives each host its login where it is first named. */
    private record WithLogins(SecretReferences references, Map<String, SshLogin> left) implements SecretReferences {
        @Override
        public Map<String, String> of(String where, Object secret) {
            return references.of(where, secret);
        }

        @Override
        public String path(String where, String absolute) {
            var path = references.path(where, absolute);
            // Each colleague has keys in another home folder.
            return where.matches("(.*\\.)?ssh\\.\\w+") ? Environment.abbreviated(path) : path;
        }

        @Override
        public Object document(String where, String text) {
            return references.document(where, text);
        }

        @Override
        public boolean withholds() {
            return references.withholds();
        }

        @Override
        public Optional<String> standIn(String where, String manifest) {
            return references.standIn(where, manifest);
        }

        @Override
        public SshLogin login(Host host) {
            return Objects.requireNonNullElse(left.remove(host.name()), SshLogin.defaults());
        }
    }
}

package io.kha;

import io.kha.internal.definition.DefinitionText;
import io.kha.internal.definition.Located;
import io.kha.internal.definition.NormalForm;
import io.kha.internal.definition.Purpose;
import io.kha.internal.model.DownloadEnvironment;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Given;
import io.kha.internal.util.Lists;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The files of a {@link Definition}, each laid over those before it and over those that it names by {@code extends}. Mappings merge by
 * key, add-ons and pools by name; null removes a key, and all else is replaced. A file can also be what {@code terraform output -json}
 * prints, of which only the output {@code kha} counts. Relative paths begin at the directory of their own file.
 *
 * <p><b>The files are trusted like code.</b> Read those of others with a {@link DefinitionReader}.
 *
 * <p>Immutable: each call reads the files again. It throws an {@link InvalidClusterException} with all errors and their files and lines,
 * or a {@link KhaException} if a file cannot be read.
 */
public final class DefinitionFiles {
    private final List<Path> files;
    private final Optional<Function<String, Secret>> secrets;
    private final Wording wording;
    private final @Nullable DownloadEnvironment environment;

    private DefinitionFiles(
            List<Path> files,
            Optional<Function<String, Secret>> secrets,
            Wording wording,
            @Nullable DownloadEnvironment environment) {
        this.files = files;
        this.secrets = secrets;
        this.wording = wording;
        this.environment = environment;
    }

    /** One or more files, the base first. */
    public static DefinitionFiles of(Path... files) {
        if (files.length == 0) {
            throw new IllegalArgumentException("a definition needs at least one file");
        }
        return new DefinitionFiles(Given.list("files", Arrays.asList(files)), Optional.empty(), Wording.JAVA, null);
    }

    /** Sets the function that returns the secret for {@code {secret: name}}, or null if there is none. */
    public DefinitionFiles secrets(Function<String, Secret> secrets) {
        return new DefinitionFiles(files, Optional.of(secrets), wording, environment);
    }

    /** Sets the {@link Cluster#wording()}, which also holds for the problems of the files. */
    public DefinitionFiles wording(Wording wording) {
        return new DefinitionFiles(files, secrets, Objects.requireNonNull(wording, "wording"), environment);
    }

    /** Sets {@link Cluster.Builder#downloadEnvironment}, also for the manifests that are downloaded while the files are read. */
    public DefinitionFiles downloadEnvironment(Map<String, String> variables) {
        return new DefinitionFiles(
                files, secrets, wording, new DownloadEnvironment(Given.strings("variables", variables)));
    }

    /** The same, with a listener that gets a line when a manifest's download waits for its server. */
    public DefinitionFiles downloadEnvironment(Map<String, String> variables, Consumer<? super String> notices) {
        Objects.requireNonNull(notices, "notices");
        return new DefinitionFiles(
                files, secrets, wording, new DownloadEnvironment(Given.strings("variables", variables), notices));
    }

    /** Reads the cluster. */
    public Cluster read() {
        return read(Purpose.CHANGE);
    }

    /**
     * Reads the cluster for {@link Kha#status} and {@link Kha#verify}. The secret values of charts, and the passwords of registries,
     * charts and downloads may be missing. If any is, {@link Kha#plan} refuses the cluster, and kha cannot mask that secret in logs.
     */
    public Cluster readForInspection() {
        return read(Purpose.INSPECT);
    }

    /**
     * Reads the cluster only for {@link Kha#planRenewal}. The secrets of {@link #readForInspection} may be missing, and so may local charts,
     * manifests, image archives and binaries. Nothing is downloaded.
     */
    public Cluster readForRenewal() {
        var definition = DefinitionText.read(files, secrets, wording, Purpose.INSPECT);
        definition.builder().values.forRenewal = true;
        ManifestUrls.skip(definition.builder().values);
        return Definition.cluster(definition, wording);
    }

    /**
     * Checks the definition and the local files that it names, without hosts or the network.
     *
     * @return the warnings, among them one for each URL and each missing secret or variable, which were not checked
     */
    public List<Diagnostic> validate() {
        return validate(_ -> List.of());
    }

    /** The same with a further check, such as {@code ssh::check}. Its cluster may lack secrets and manifests, so do not plan it. */
    public List<Diagnostic> validate(Function<Cluster, List<Diagnostic>> further) {
        var definition = DefinitionText.read(files, secrets, wording, Purpose.VALIDATE);
        var cluster = Definition.cluster(definition, wording, Located::strict);
        return Lists.concat(cluster.warnings(), Diagnostics.all(ErrorCode.INVALID_DEFINITION, further.apply(cluster)));
    }

    /**
     * {@linkplain #validate Validates} the files, and returns them as one definition without relative paths or defaults. Secrets
     * stay references. It reads back as an equal cluster, unless a plain value looks secret: that becomes {@code <not-recorded>}.
     */
    public String toYaml() {
        var cluster = read(Purpose.VALIDATE);
        return NormalForm.yaml(cluster.draft, cluster.sources);
    }

    private Cluster read(Purpose purpose) {
        var definition = DefinitionText.read(files, secrets, wording, purpose);
        definition.builder().values.downloadEnvironment = environment;
        return Definition.cluster(definition, wording);
    }

    @Override
    public String toString() {
        return "definition in " + files;
    }
}

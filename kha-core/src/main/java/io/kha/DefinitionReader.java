package io.kha;

import io.kha.internal.checks.KubeletFieldsCheck;
import io.kha.internal.definition.Confinement;
import io.kha.internal.definition.DefinitionText;
import io.kha.internal.definition.Located;
import io.kha.internal.definition.NamedAddresses;
import io.kha.internal.definition.Purpose;
import io.kha.internal.userfiles.AllowedFolder;
import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Copyable;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.net.URI;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a {@link Definition} that you do not trust, such as a tenant's. It can use only the files, variables, secrets, URLs and addresses
 * that you give or allow here, also in a later plan or apply. Anything else is an error with {@link ErrorCode#NOT_ALLOWED} and the key's
 * name. Reading makes no connection and looks up no name. Immutable: every setter returns a new reader.
 *
 * <p>The author still decides what runs as root on the allowed hosts, and can read all that you give. Add your own mirrors and binaries
 * afterwards by {@link Cluster#with}, and give SSH keys to the transport.
 */
@CheckReturnValue
public final class DefinitionReader {
    private final Values values;

    private static final class Values extends Copyable<Values> {
        List<DefinitionText.Part> parts = List.of();
        Confinement confinement = new Confinement();
        Optional<Function<String, Secret>> secrets = Optional.empty();
        Wording wording = Wording.JAVA;
    }

    private DefinitionReader(Values values) {
        this.values = values;
    }

    private DefinitionReader with(Consumer<Values> change) {
        return new DefinitionReader(values.with(change));
    }

    private DefinitionReader allowing(Consumer<Confinement> change) {
        return with(v -> v.confinement = v.confinement.with(change));
    }

    /** Returns a reader that allows nothing, not even a host. */
    public static DefinitionReader confined() {
        return new DefinitionReader(new Values());
    }

    /** Adds YAML or JSON, {@linkplain DefinitionFiles laid over} what was added before. The name becomes {@link Diagnostic#source()}. */
    public DefinitionReader text(String name, String text) {
        return adding(Objects.requireNonNull(name, "name"), Optional.of(text));
    }

    /** The same for a file, which must be within the {@link #folder}. */
    public DefinitionReader file(Path file) {
        return adding(file.toString(), Optional.empty());
    }

    private DefinitionReader adding(String name, Optional<String> text) {
        if (text.isPresent() && values.parts.stream().anyMatch(it -> it.name().equals(name))) {
            throw new IllegalArgumentException("each text needs a unique name, but two are named " + name);
        }
        return with(v -> v.parts = Lists.with(v.parts, new DefinitionText.Part(name, text)));
    }

    /**
     * Allows the files of one directory, at which the relative paths of texts begin. Links that lead out of it and {@code .git} are refused.
     * Plans and applies read charts and binaries again, so the author must not be able to change the directory once it was read.
     */
    public DefinitionReader folder(Path folder) {
        return allowing(c -> c.folder = Optional.of(new AllowedFolder(folder)));
    }

    /** Sets the function that returns the secret for {@code {secret: name}}, or null if there is none. */
    public DefinitionReader secrets(Function<String, Secret> secrets) {
        return with(v -> v.secrets = Optional.of(secrets));
    }

    /** Sets the function that returns the value for {@code {env: NAME}}, or null. The process's environment is never read. */
    public DefinitionReader variables(Function<String, @Nullable String> variables) {
        return allowing(c -> c.variables = Optional.of(variables));
    }

    /** Sets the function that returns the text for a manifest's URL, or null to refuse it. kha does not download it. */
    public DefinitionReader manifests(Function<URI, @Nullable String> manifests) {
        return allowing(c -> c.manifests = Optional.of(manifests));
    }

    /** Also allows the {@linkplain #addresses() addresses} in these networks, such as {@code 10.0.7.0/24}, but no DNS name. */
    public DefinitionReader networks(String... cidrs) {
        var networks = Stream.of(cidrs)
                .map(cidr -> Ip.network(cidr).orElseThrow(() -> new IllegalArgumentException(cidr + mistake(cidr))))
                .toList();
        return addresses(text -> Ip.address(text)
                .filter(address -> networks.stream().anyMatch(network -> network.contains(address)))
                .isPresent());
    }

    private static String mistake(String cidr) {
        return Ip.interfaceAddress(cidr)
                .map(it -> " has host bits set: for its network, write "
                        + it.toPrefixBlock().toCanonicalString())
                .orElse(" is not a network in CIDR form, such as 10.0.7.0/24");
    }

    /** Also allows the {@linkplain #addresses() addresses and DNS names} that pass a test. A name is allowed wherever it leads. */
    public DefinitionReader addresses(Predicate<String> allowed) {
        return allowing(c -> c.addresses = c.addresses.or(allowed));
    }

    /**
     * {@linkplain #validate Validates} the definition, and returns its hosts, jump hosts, endpoint, and the mirrors and proxy of {@code
     * downloads}, whether or not these addresses are allowed. They are canonical IP addresses or DNS names in lower case, without ports.
     *
     * @throws InvalidClusterException if the definition has other errors
     */
    public Set<String> addresses() {
        var cluster = addresses(_ -> true).read(Purpose.VALIDATE);
        return Collections.unmodifiableSet(NamedAddresses.of(cluster.draft).keySet());
    }

    /**
     * Also allows keys that set how this machine connects: {@code ssh.user}, {@code ssh.jump} and {@code ssh.address}, for pools and hosts
     * too, and those of {@code downloads}, such as {@code downloads.mirror}. Their addresses and files still have to be allowed.
     */
    public DefinitionReader allow(String... keys) {
        for (var key : keys) {
            if (!Confinement.ALLOWABLE.matcher(key).matches()) {
                throw new IllegalArgumentException(key + " is not among the keys that can be allowed: "
                        + Confinement.ALLOWABLE.pattern().replace("\\", ""));
            }
        }
        return allowing(c -> c.allowed = Lists.concat(c.allowed, List.of(keys)));
    }

    /** Leaves out keys such as {@code ssh.key} or {@code downloads} with a warning, for a definition that is also used elsewhere. */
    public DefinitionReader ignore(String... keys) {
        Stream.of(keys).forEach(Confinement::requireKey);
        return allowing(c -> c.ignored = Lists.concat(c.ignored, List.of(keys)));
    }

    /** Sets the {@link Cluster#wording()}, which also holds for the problems of the texts. */
    public DefinitionReader wording(Wording wording) {
        return with(v -> v.wording = Objects.requireNonNull(wording, "wording"));
    }

    /** Reads the cluster, or throws an {@link InvalidClusterException} whose diagnostics have source, line and column. */
    public Cluster read() {
        return read(Purpose.CHANGE);
    }

    /** The same, but some secrets may be missing, as for {@link DefinitionFiles#readForInspection}. */
    public Cluster readForInspection() {
        return read(Purpose.INSPECT);
    }

    /** Returns errors and warnings instead of throwing. It asks for no manifest, and only warns of what your functions do not have. */
    public List<Diagnostic> validate() {
        var definition = parsed(Purpose.VALIDATE);
        return definition.problems(Definition.draft(definition)).stream()
                .map(Located::diagnostic)
                .map(KubeletFieldsCheck::strict)
                .toList();
    }

    /**
     * Returns this reader's text, changed so that it defines the wanted cluster, as {@link Definition#edit(Path, Cluster)} does for a trusted
     * file. Both the given and the new text can use only what this reader allows.
     *
     * @throws IllegalStateException unless this reader has exactly one {@link #text}, and no {@link #file}
     * @throws KhaException with {@link ErrorCode#NOT_ALLOWED} if either text uses anything else, or as that method does
     */
    public String edit(Cluster wanted) {
        if (values.parts.size() != 1 || values.parts.getFirst().text().isEmpty()) {
            throw new IllegalStateException("an edit needs exactly one text and no file; name a base in its extends");
        }
        var part = values.parts.getFirst();
        return Definition.editor(values.secrets, Optional.of(values.confinement), values.wording)
                .of(part.name(), part.text().orElseThrow())
                .toward(wanted);
    }

    private Cluster read(Purpose purpose) {
        return Definition.cluster(parsed(purpose), values.wording);
    }

    private DefinitionText parsed(Purpose purpose) {
        if (values.parts.isEmpty()) {
            throw new IllegalStateException("a definition needs at least one text or file");
        }
        return DefinitionText.confined(values.parts, values.confinement, values.secrets, values.wording, purpose);
    }

    @Override
    public String toString() {
        return "confined reader of " + Shown.counted(values.parts.size(), "document");
    }
}

package io.kha.internal.definition;

import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.userfiles.AllowedFolder;
import io.kha.internal.util.Copyable;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What an untrusted definition may use of this machine; at first nothing. Codecs get it only through {@link ReadContext}. */
public final class Confinement extends Copyable<Confinement> {
    /** The settings of this machine's own connections. A new key among them is refused until it is listed below. */
    private static final Pattern OF_THIS_MACHINE =
            Pattern.compile("(?:(?:masters|workers|leaving|pools|etcd)\\b.*\\.)?((?:ssh|downloads)\\.\\w+)");

    private static final Set<String> HARMLESS = Set.of("ssh.port", "downloads.versions");

    /** Not the files of a login: they name further files, and turn on the keys of the home folder. */
    public static final Pattern ALLOWABLE =
            Pattern.compile("ssh\\.(user|jump|address)|downloads\\.(mirror|sites|user|password|proxy|digests|bundle)");

    public Optional<AllowedFolder> folder = Optional.empty();
    public Optional<Function<String, @Nullable String>> variables = Optional.empty();
    public Optional<Function<URI, @Nullable String>> manifests = Optional.empty();
    public Predicate<String> addresses = _ -> false;
    public List<String> allowed = List.of();
    public List<String> ignored = List.of();

    /** Refuses a key that no definition can have. */
    public static void requireKey(String key) {
        var shape = Shape.of(Stream.of(Settings.CLUSTER.schema()));
        boolean known = false;
        for (var name : key.split("\\.|(?=\\[)", -1)) {
            known = shape.knows(name);
            shape = name.matches("\\[\\d+]") ? shape.item() : shape.field(name);
        }
        if (!known && !ALLOWABLE.matcher(key).matches()) { // only hosts have ssh.address
            throw new IllegalArgumentException(key + " is not a key of a definition, such as ssh.key or downloads");
        }
    }

    /** Whether a key's value is to be read. If not, the context is told why. */
    boolean admits(Value value, ReadContext context) {
        var own = OF_THIS_MACHINE.matcher(value.where());
        var key = own.matches() ? own.group(1) : value.where();
        if (ignored.contains(key)) {
            context.warning(
                    value,
                    "the key is ignored in an untrusted definition, and was not checked",
                    KeyEdits.remove("the key, because it has no effect"));
            return false;
        }
        if (own.matches() && !HARMLESS.contains(key) && !allowed.contains(key)) {
            context.refuse(
                    value,
                    "this definition may not set how the machine that runs kha connects to hosts or download sites, because the definition is untrusted",
                    KeyEdits.remove("the key")
                            .or(
                                    ALLOWABLE.matcher(key).matches()
                                            ? "or ask whoever runs kha to have " + key + " allowed"
                                            : ""));
            return false;
        }
        return true;
    }

    /** A text with this name, whose paths begin at the allowed directory. */
    Layer layer(String name) {
        return new Layer(folder.map(AllowedFolder::path).orElse(Path.of("")).resolve(Layer.TEXT.file()), name);
    }
}

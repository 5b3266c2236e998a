package io.kha.internal.definition;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Fix;
import io.kha.Host;
import io.kha.InvalidClusterException;
import io.kha.KhaException;
import io.kha.Secret;
import io.kha.Wording;
import io.kha.internal.model.ClusterParts;
import io.kha.internal.model.Draft;
import io.kha.internal.util.GivenText;
import io.kha.internal.util.LineEndings;
import io.kha.internal.util.Shown;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Changes the text of a definition where it differs from a wanted cluster, and reads the result again to be sure of it. */
public final class DefinitionEditor {
    private static final String LEAVING = "leaving";
    private static final List<String> HOST_LISTS = List.of("masters", "workers", "outForRepair", "members", "hosts");
    private static final String BOM = "\ufeff";

    /**
     * How texts are read.
     *
     * @param confinement what an untrusted text may use; empty for a trusted one
     * @param draft returns the unchecked cluster, and downloads nothing
     * @param checked returns the cluster, or throws its errors
     */
    public record Reading(
            Optional<Function<String, Secret>> secrets,
            Optional<Confinement> confinement,
            Wording wording,
            Function<DefinitionText, Draft> draft,
            Function<DefinitionText, Cluster> checked) {
        /** An editor of a file. */
        public DefinitionEditor of(Path file) {
            var bytes = LayerFile.bytes(Objects.requireNonNull(file, "file"));
            boolean marked = bytes.length > 1 && bytes[0] == (byte) 0xef && bytes[1] == (byte) 0xbb;
            return new DefinitionEditor(this, new Layer(file), (marked ? BOM : "") + GivenText.verbatim(bytes));
        }

        /** An editor of a text. */
        public DefinitionEditor of(String text) {
            return new DefinitionEditor(this, Layer.TEXT, Objects.requireNonNull(text, "text"));
        }

        /** An editor of a text with a name, whose paths begin at the allowed directory. */
        public DefinitionEditor of(String name, String text) {
            return new DefinitionEditor(this, confinement.orElseThrow().layer(name), text);
        }
    }

    /** The tree is empty if the text has a value or a key that cannot be read. */
    private record State(String text, DefinitionText definition, Draft draft, Map<?, ?> tree) {}

    private final Shape shape = Shape.of(Stream.of(Settings.CLUSTER.schema()));
    private final Reading reading;
    private final Layer layer;
    private final String bom;
    private final EditedTrees trees;
    private final State original;
    private final Optional<Value> base;

    private DefinitionEditor(Reading reading, Layer layer, String given) {
        this.reading = reading;
        this.layer = layer;
        var text = GivenText.unmarked(given);
        if (TerraformOutput.is(text)) {
            throw ErrorCode.UNSUPPORTED.exception(
                    layer + " cannot be edited: it is the output of Terraform", "edit a file that extends it");
        }
        bom = given.startsWith(BOM) ? BOM : "";
        trees = new EditedTrees(layer.folder());
        original = read(text);
        base = Span.of(text).entry(Layers.EXTENDS) == null
                ? Optional.empty()
                : layers(text, context()).beneath();
    }

    /** The text before any edit. */
    public String text() {
        return bom + original.text();
    }

    /** The texts of the file and of its bases before any edit. */
    SeenTexts seen() {
        return original.definition().sources().seen();
    }

    /** The text that defines this cluster. */
    public String toward(Cluster wanted) {
        return toward(wanted, ClusterSources.of(Objects.requireNonNull(wanted, "wanted")), false);
    }

    /** The same for a file's editor. It refuses a cluster that was read from that file before somebody changed it. */
    public String towardCurrent(Cluster wanted) {
        var sources = ClusterSources.of(Objects.requireNonNull(wanted, "wanted"));
        boolean read = sources.seen().knows(layer.file());
        var text = toward(wanted, sources, read);
        if (read) {
            sources.seen().add(SeenTexts.Text.of(layer.file(), text)); // the caller may save it, and edit again
        }
        return text;
    }

    String toward(Cluster wanted, Sources sources, boolean onlyIfSeen) {
        readable(original);
        var draft = ClusterParts.draft(wanted)
                .withHosts(host -> wanted.dnsName(host)
                        .map(name -> new Host(host.name(), name, host.port()))
                        .orElse(host));
        var tree = trees.of(draft);
        if (onlyIfSeen && !tree.equals(original.tree())) {
            sources.seen().require(seen(), layer.file());
        }
        return checked(edited(original, tree, () -> tree, sources));
    }

    /** The text after the edits of a fix. */
    public String following(Fix fix) {
        var state = original;
        for (var action : FixEdits.in(Objects.requireNonNull(fix, "fix"))) {
            if (state.tree().isEmpty() || TextEdits.isNeededFor(action)) {
                state = spliced(state, action);
                continue;
            }
            var tree = FixEdits.applied(action, state.draft(), trees, shape);
            var sources = state.definition().sources();
            // A fix's values may be shorthands or defaults, so only reading them tells which cluster is meant.
            Supplier<String> whole =
                    () -> new NewText(false, 2).flow(trees.written(trees.withManifests(tree), List.of(sources)));
            state = edited(state, tree, () -> reread(whole.get()).tree(), sources);
        }
        return correctsAnError(state) ? bom + state.text() : checked(state);
    }

    private State spliced(State state, Fix.Action action) {
        var text = TextEdits.applied(action, layer.toString(), state.text()).orElseThrow(() -> {
            readable(state);
            return new IllegalArgumentException(layer + " has no place for the action " + action);
        });
        return valid(() -> read(text));
    }

    /** Whether a setting has fewer errors than before. Other errors may then stay, so that fixes can be followed one by one. */
    private boolean correctsAnError(State result) {
        var before = placesOfErrors(original);
        if (before.isEmpty()
                || result.definition().problems(result.draft()).stream()
                        .anyMatch(it -> it.diagnostic().code().equals(ErrorCode.NOT_ALLOWED))) {
            return false;
        }
        var after = placesOfErrors(result);
        return before.stream().anyMatch(it -> Collections.frequency(after, it) < Collections.frequency(before, it));
    }

    private static List<String> placesOfErrors(State state) {
        return state.definition().problems(state.draft()).stream()
                .map(Located::diagnostic)
                .filter(Diagnostic::isError)
                .map(Diagnostic::where)
                .toList();
    }

    private State edited(State before, Map<?, ?> tree, Supplier<Map<?, ?>> meant, Sources sources) {
        layers(before.text(), context()).merged().ifPresent(all -> keepReferences(all, before.tree(), tree, sources));
        var state = before;
        if (base.isPresent() && !Objects.equals(before.tree().get(LEAVING), tree.get(LEAVING))) {
            // A host in leaving drops out of the base's lists, which then need not be repeated. The file's own lists
            // have to lose it in the same step, because afterwards the trees no longer show that they have it.
            var first = withOwnHosts(Span.of(state.text()), state.tree(), tree);
            first.remove(LEAVING);
            Optional.ofNullable(tree.get(LEAVING)).ifPresent(hosts -> first.put(LEAVING, hosts));
            state = step(state, first, sources);
        }
        state = step(state, tree, sources);
        var wanted = meant.get();
        state = step(state, wanted, sources); // one setting can imply another, as binaries does etcd's mode
        if (!state.tree().equals(wanted)) {
            throw mismatch(state.tree(), wanted);
        }
        return state;
    }

    /** A mapping with the wanted hosts in those lists that the text itself has. */
    private static Map<Object, Object> withOwnHosts(Span text, Map<?, ?> before, Map<?, ?> wanted) {
        var result = new LinkedHashMap<Object, Object>(before);
        for (var entry : text.entries) {
            var key = entry.key();
            if (HOST_LISTS.contains(key)) {
                result.compute(key, (_, _) -> wanted.get(key));
            } else if (key.equals("etcd")
                    && before.get(key) instanceof Map<?, ?> old
                    && wanted.get(key) instanceof Map<?, ?> etcd) {
                result.put(key, withOwnHosts(entry.value(), old, etcd));
            } else if (key.equals("pools")
                    && before.get(key) instanceof List<?> old
                    && wanted.get(key) instanceof List<?> pools) {
                result.put(key, withOwnHosts(entry.value(), old, pools));
            }
        }
        return result;
    }

    private static List<Object> withOwnHosts(Span text, List<?> before, List<?> wanted) {
        Map<String, Object> result = Overrides.byName(before, Overrides::name);
        Map<String, Object> pools = Overrides.byName(wanted, Overrides::name);
        for (var entry : text.entries) {
            var name = Overlay.text(entry.value().value(), Overrides.NAME);
            if (result.get(name) instanceof Map<?, ?> old && pools.get(name) instanceof Map<?, ?> pool) {
                result.put(name, withOwnHosts(entry.value(), old, pool));
            }
        }
        return List.copyOf(result.values());
    }

    /** Changed content may still have parts that its author kept out of the definition, so it does not replace its reference. */
    private void keepReferences(Value given, @Nullable Object before, @Nullable Object after, Sources sources) {
        if (before == null || after == null || before.equals(after)) {
            return;
        }
        var fields = Overrides.fields(given);
        Map<?, ?> old = before instanceof Map<?, ?> map ? map : Map.of();
        Map<?, ?> wanted = after instanceof Map<?, ?> map ? map : Map.of();
        // The trees have the reference of a file for hosts, but only the text of other contents.
        if (Stream.of("file", "env", "secret")
                        .anyMatch(key -> fields.containsKey(key) && (key.equals("file") || !old.containsKey(key)))
                && (after instanceof Map ? wanted.get("text") : after) instanceof String content
                && !content.equals(old.get("text"))
                && trees.written(content, List.of(original.definition().sources(), sources)) instanceof String) {
            throw ErrorCode.UNSUPPORTED.exception(
                    layer + " cannot be edited: the new content of " + Shown.plain(given.where())
                            + " would replace its reference at "
                            + (base.isPresent() ? given.position().withFile() : given.position()),
                    "put the content where the reference points");
        }
        fields.forEach((key, value) -> keepReferences(value, old.get(key), wanted.get(key), sources));
        if (before instanceof List<?> earlier && after instanceof List<?> later) {
            Map<String, Object> from = Overrides.byName(earlier, Overrides::name);
            Map<String, Object> to = Overrides.byName(later, Overrides::name);
            for (var item : Overrides.items(given)) {
                var name = Overlay.text(item, Overrides.NAME);
                keepReferences(item, from.get(name), to.get(name), sources);
            }
        }
    }

    private String checked(State result) {
        valid(() -> reading.checked().apply(result.definition()));
        return bom + result.text();
    }

    private State step(State state, Map<?, ?> wanted, Sources sources) {
        if (state.tree().equals(wanted)) {
            return state;
        }
        var names = List.of(original.definition().sources(), sources);
        var text = new Splices(layer.toString(), state.text(), value -> trees.written(value, names));
        text.requireOwn(text.root);
        List<?> leaving = wanted.get(LEAVING) instanceof List<?> hosts ? hosts : List.of();
        var before = new LinkedHashMap<Object, Object>(state.tree());
        if (Overrides.fields(base.orElse(null)).containsKey("masters")
                && text.root.entry(Overrides.NAME) == null
                && !Objects.equals(before.get("masters"), wanted.get("masters"))) {
            before.remove(Overrides.NAME); // a file that replaces the masters has to repeat the name
        }
        return new TreeEdit(text, leaving).mapping(text.root, base.orElse(null), before, wanted, shape)
                ? reread(text.result())
                : state;
    }

    private KhaException mismatch(Map<?, ?> found, Map<?, ?> wanted) {
        var text = new Splices(layer.toString(), original.text(), value -> value);
        var span = text.root;
        int index = span.start;
        var where = "";
        Object one = found;
        Object other = wanted;
        while (one instanceof Map<?, ?> left && other instanceof Map<?, ?> right) {
            var key = Overrides.changed(left, right).iterator().next();
            var entry = span.entry(key);
            if (entry != null) {
                index = entry.start();
                span = entry.value();
            }
            where = Value.beneath(where, key);
            one = left.get(key);
            other = right.get(key);
        }
        return text.refusal(
                index,
                "kha found no edit that gives " + Shown.plain(where) + " the wanted value",
                base.isPresent()
                        ? "make this change by hand, or in the file that it extends"
                        : "make this change by hand");
    }

    private State reread(String text) {
        return valid(() -> readable(read(text)));
    }

    private <T> T valid(Supplier<T> result) {
        try {
            return result.get();
        } catch (InvalidClusterException e) {
            var code = e.code().equals(ErrorCode.NOT_ALLOWED) ? e.code() : ErrorCode.UNSUPPORTED;
            throw code.exception(layer + " cannot be edited. After the edit"
                    + " (line numbers are those of the edited text), " + e.getMessage());
        }
    }

    /** Leaves the checks of the whole cluster for the result, because an edit may be what makes it valid. */
    private State read(String text) {
        var context = context();
        var definition = DefinitionText.of(layers(text, context), context);
        var draft = reading.draft().apply(definition);
        boolean unreadable =
                context.all(List.of()).stream().anyMatch(it -> it.diagnostic().isError());
        var state = new State(text, definition, draft, unreadable ? Map.of() : trees.of(draft));
        return context.isStopped() ? readable(state) : state;
    }

    /** Throws the errors of a text that cannot be read. */
    private State readable(State state) {
        if (state.tree().isEmpty()) {
            var _ = reading.checked().apply(state.definition());
        }
        return state;
    }

    private ReadContext context() {
        return new ReadContext(
                reading.secrets(),
                reading.wording(),
                Purpose.CHANGE,
                reading.confinement().orElse(null));
    }

    private Layers layers(String text, ReadContext context) {
        var layers = new Layers(context);
        layers.add(layer, LineEndings.toLf(text));
        context.top = layer;
        return layers;
    }
}

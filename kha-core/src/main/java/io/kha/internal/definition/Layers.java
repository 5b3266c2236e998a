package io.kha.internal.definition;

import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.internal.util.GivenText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Gathers the documents of a definition: each once, and after those that it extends. */
final class Layers {
    static final String EXTENDS = "extends";
    private static final int MOST = 32;

    private final ReadContext context;
    private final List<Value.Fields> documents = new ArrayList<>();
    private final Set<Path> begun = new HashSet<>();
    private final Set<Path> ended = new HashSet<>();
    private boolean whole = true;

    Layers(ReadContext context) {
        this.context = context;
    }

    /** Throws a {@link KhaException} if the file cannot be read. */
    void add(Path file) {
        var real = LayerFile.real(file);
        if (ended.contains(real) || context.totals.exceeded) {
            return;
        }
        var bytes = LayerFile.bytes(file);
        if (!begun.add(real)) {
            throw ErrorCode.INVALID_DEFINITION.exception(
                    file + " would extend itself", "remove the cycle from the files' extends keys");
        }
        if (begun.size() > MOST) {
            context.totals.exceeded = true;
            throw ErrorCode.INVALID_DEFINITION.exception("a definition can have at most " + MOST + " files");
        }
        add(new Layer(file), GivenText.of(bytes));
        ended.add(real);
    }

    void add(Layer layer, String text) {
        if (context.totals.exceeded) {
            return;
        }
        context.begin(layer);
        context.sources.seen().add(SeenTexts.Text.of(layer.file(), text));
        boolean outputs = TerraformOutput.is(text);
        var document = (outputs ? TerraformOutput.settings(text, context) : Optional.of(text))
                .flatMap(settings -> YamlReader.read(settings, context));
        whole &= document.isPresent();
        document.ifPresent(fields -> {
            if (fields.fields().containsKey(EXTENDS)) {
                new LayerMistakes(documents, context).refuseOtherClusters(fields);
            }
            Optional.ofNullable(fields.fields().remove(EXTENDS))
                    .map(bases -> bases instanceof Value.Items list ? list.items() : List.of(bases))
                    .ifPresent(bases -> bases.forEach(this::extend));
            if (text.stripLeading().startsWith("{")) { // `output -json kha` has no envelope
                TerraformOutput.dropUnset(fields, outputs && documents.isEmpty());
            }
            documents.add(fields);
        });
        if (!outputs && Files.isRegularFile(layer.file())) { // a pipe has no folder
            context.top = layer;
        }
    }

    /** The caller names this file, but a stranger may have made it a link. */
    void addIfAllowed(Path file) {
        var named = new Value.Scalar("", new Position(1, 1, new Layer(file), null), file.toString(), false);
        add(named, "", context.allowed(named, file));
    }

    private void extend(Value base) {
        add(base, EXTENDS, Scalars.PATH.read(base, "extends: base.yaml", context));
    }

    private void add(Value named, String key, Optional<Path> file) {
        whole &= file.isPresent();
        try {
            file.ifPresent(this::add);
        } catch (KhaException e) {
            whole = false;
            context.error(named.position(), key, String.valueOf(e.getMessage()), "correct the path or that file");
        }
    }

    /** Returns all documents but the last as one; empty if there is only one. */
    Optional<Value> beneath() {
        return documents.size() < 2
                ? Optional.empty()
                : Optional.of(Overlay.of(documents.subList(0, documents.size() - 1), context));
    }

    /** Returns all documents as one; empty if any could not be read. */
    Optional<Value.Fields> merged() {
        if (!whole || documents.size() == 1) {
            return documents.stream()
                    .findFirst()
                    .filter(_ -> whole)
                    .map(only -> only.fields().containsKey("leaving") ? Overlay.of(documents, context) : only);
        }
        var merged = Overlay.of(documents, context);
        new LayerMistakes(documents, context).check(merged);
        return Optional.of(merged);
    }
}

package io.kha.internal.definition;

import io.kha.internal.remedy.Remedies;
import io.kha.internal.util.GivenText;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads a YAML document that stands in the definition as a text of several lines, or in a file. */
final class DocumentCodec implements Codec<String> {
    private static final Codec<String> ELSEWHERE =
            new ContentCodec<>(true, GivenText::of, text -> text, ContentCodec.Flaw::ofText);

    @Override
    public Optional<String> read(Value value, String example, ReadContext context) {
        var text = text(PrivateDocuments.withoutKey(value, context), example, context);
        if (text.filter(String::isBlank).isPresent()) {
            context.error(value, "the document is empty", Remedies.either("add the document's content", Meant.REMOVE));
            return Optional.empty();
        }
        return text;
    }

    private static Optional<String> text(Value value, String example, ReadContext context) {
        if (value instanceof Value.Scalar scalar && scalar.text().contains("\n")) {
            return Optional.of(scalar.text());
        }
        if (value instanceof Value.Fields source && source.fields().size() == 1) {
            return ELSEWHERE.read(value, example, context);
        }
        var file = Meant.text(value).matches("\\S*[./]\\S+")
                ? Correction.of("{file: " + Meant.text(value) + "}")
                : Correction.ANY_FILE;
        context.error(
                value,
                "the value is neither a file reference nor a multi-line YAML document",
                Meant.declines(value)
                        ? Meant.REMOVE
                        : Meant.write(value, example, file).and(", or `|` and the document in the lines below"));
        return Optional.empty();
    }

    @Override
    public Object write(String text, String where, SecretReferences references) {
        return references.document(where, text);
    }

    @Override
    public Map<String, Object> schema() {
        return Schema.of("anyOf", List.of(Schema.of("type", "string"), ELSEWHERE.schema(), PrivateDocuments.schema()));
    }
}

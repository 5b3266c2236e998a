package io.kha.internal.definition;

import io.kha.internal.util.GivenText;
import io.kha.internal.util.Logins;
import io.kha.internal.util.Shown;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads and writes the text of a file with package repositories. */
final class RepositoryCodec implements Codec<String> {
    static final Codec<String> CODEC = new RepositoryCodec();

    /** The source of a text that is not in the document. */
    private static final Codec<String> ELSEWHERE =
            new ContentCodec<>(false, GivenText::of, text -> text, ContentCodec.Flaw::ofText);

    /** The same for a text with a login. */
    private static final Codec<String> SECRET = new ContentCodec<>(true, GivenText::of, _ -> "");

    private RepositoryCodec() {}

    @Override
    public Optional<String> read(Value value, String example, ReadContext context) {
        if (!(value instanceof Value.Scalar scalar) || value.isEmpty()) {
            return ELSEWHERE.read(PrivateDocuments.withoutKey(value, context), example, context);
        }
        if (Logins.in(scalar.text())) {
            ContentCodec.refuse(value, context);
            return Optional.empty();
        }
        if (scalar.text().strip().lines().count() > 1 || scalar.text().startsWith("deb")) {
            return Optional.of(scalar.text());
        }
        context.error(
                value,
                Shown.quoted(scalar.text()) + " is not the content of a package repository file",
                Meant.file(scalar));
        return Optional.empty();
    }

    @Override
    public Object write(String text, String where, SecretReferences references) {
        return Logins.in(text) ? SECRET.write(text, where, references) : references.document(where, text);
    }

    @Override
    public Map<String, Object> schema() {
        return Schema.of("anyOf", List.of(Schema.of("type", "string"), ELSEWHERE.schema(), PrivateDocuments.schema()));
    }
}

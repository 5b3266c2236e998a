package io.kha.internal.engine;

import io.kha.internal.step.Cells;
import io.kha.internal.step.Making;
import io.kha.internal.step.Source;
import io.kha.transport.Content;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** The cells of a run. Each value is created once, when it is first needed. */
final class CellBox implements Cells {

    /** The cells of a plan, which creates no values. */
    static final Cells PLANNED = new Cells() {
        @Override
        public <T> Content content(Cell<T> cell, Function<? super T, Content> part) {
            return new Content.Later(cell.reason());
        }
    };

    /** What steps compute once in a run; see {@link io.kha.internal.step.Fleet#cachedForRun}. */
    final Map<Object, Object> computed = new HashMap<>();

    private final Map<String, Object> made = new HashMap<>();
    private final Making making;

    CellBox(Source source) {
        this.making = new Making() {
            @Override
            public <T> T value(Cell<T> cell) {
                return CellBox.this.value(cell);
            }

            @Override
            public Instant now() {
                return source.now();
            }

            @Override
            public SecureRandom random() {
                return source.random();
            }

            @Override
            public KeyPair rsa() {
                return source.rsa();
            }
        };
    }

    @Override
    public <T> Content content(Cell<T> cell, Function<? super T, Content> part) {
        return part.apply(value(cell));
    }

    @SuppressWarnings("unchecked") // one id, one cell, one type
    private <T> T value(Cell<T> cell) {
        var value = (T) made.get(cell.id());
        if (value == null) {
            value = cell.maker().apply(making); // may throw UnknownRead: then it is made after the reading
            made.put(cell.id(), value);
        }
        return value;
    }
}

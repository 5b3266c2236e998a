package io.kha.examples.temporal;

import io.kha.ErrorCode;
import io.temporal.common.converter.DefaultDataConverter;
import java.util.Locale;
import java.util.stream.Stream;

/** Temporal refuses a payload of more than 2 MiB, and from 4 MiB on a worker cannot even report that. */
final class PayloadLimit {
    /** A workflow's state is one payload: a definition, a plan, and reports, for which this leaves room. */
    private static final int BYTES = 1_900_000;

    private PayloadLimit() {}

    /** Fails if the values together are too large for a workflow's state. */
    static void require(String what, Object... values) {
        var size = Stream.of(values)
                .flatMap(value -> DefaultDataConverter.STANDARD_INSTANCE.toPayload(value).stream())
                .mapToLong(payload -> payload.getSerializedSize())
                .sum();
        if (size > BYTES) {
            throw ErrorCode.UNSUPPORTED.exception(String.format(
                    Locale.ROOT,
                    "%s would take %,d bytes in Temporal, but the limit is %,d: give a network's manifest as a file instead of as"
                            + " text; for hundreds of hosts, add them in several parts, or use another network than Cni.bridge",
                    what,
                    size,
                    BYTES));
        }
    }
}

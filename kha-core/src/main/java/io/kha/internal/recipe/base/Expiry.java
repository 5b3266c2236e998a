package io.kha.internal.recipe.base;

import io.kha.internal.pki.BadPemException;
import io.kha.internal.pki.Lifetimes;
import io.kha.internal.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells whether certificates on hosts have expired. */
public final class Expiry {
    private Expiry() {}

    /** The end of the first certificate to expire; empty if there is none, or if it cannot be read. */
    public static Optional<Instant> of(String pem) {
        try {
            return pem.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Lifetimes.first(pem).end());
        } catch (BadPemException _) {
            return Optional.empty(); // a damaged file is another problem, which verify names
        }
    }

    /** The earliest end among these files, if it has passed. A file that the same plan writes has not expired. */
    public static Optional<Instant> passed(Stream<Read.Certificates> files, Seen seen, Fleet fleet) {
        return files.flatMap(file -> Settled.get(seen, file).flatMap(Expiry::of).stream())
                .min(Comparator.naturalOrder())
                .filter(end -> !end.isAfter(fleet.now()));
    }

    /** The reason that a plan gives. */
    public static String reason(Instant end) {
        return "a certificate expired on " + LocalDate.ofInstant(end, ZoneOffset.UTC);
    }
}

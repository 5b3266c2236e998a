package io.kha.internal.step;

import io.kha.Host;
import io.kha.transport.Read;
import java.util.List;
import java.util.Map;

/** A part of a status that needs a second round of reads in rare cases, which other clusters should not pay for. */
public interface AsksFurther {
    /** What the first answers leave open; usually nothing. */
    Map<Host, List<Read<?>>> furtherReads(Fleet fleet);
}

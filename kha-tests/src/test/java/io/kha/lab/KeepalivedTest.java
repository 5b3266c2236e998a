package io.kha.lab;

import org.junit.jupiter.api.Tag;

/** Debian's keepalived and HAProxy on each master. */
@Tag("proof")
@Tag("kept")
class KeepalivedTest extends ProvidedEndpoint {
    KeepalivedTest() {
        super("keepalived", 8443);
    }
}

package io.kha.examples.temporal;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.DownloadFailedException;
import io.kha.KhaException;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class KhaActivitiesTest {
    @Test
    void aSiteThatIsOutOfReachIsTriedAgain_butNotOneThatLacksTheFile() {
        var cause = new IOException();
        assertFalse(KhaActivities.failure(new DownloadFailedException("status 503", cause))
                .isNonRetryable());
        assertTrue(KhaActivities.failure(new KhaException("status 404", cause)).isNonRetryable());
    }
}

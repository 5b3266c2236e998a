package io.kha.internal.model;

import io.kha.Chart;
import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Secret;
import java.util.stream.Stream;

/** The secrets that were missing when a definition was read only to inspect its cluster. */
public final class UnreadSecrets {
    /** Stands in for each of them. It is a value, so that a changed copy of the cluster has it too. */
    public static final String TEXT = "<secret-not-read>";

    private UnreadSecrets() {}

    /** Whether a cluster can be inspected without the secret of this setting. {@link #refuse} has to know the same ones. */
    public static boolean mayInclude(String where) {
        return where.matches("(addons|network|cloudProvider)\\b.*\\.(secretValue\\..+|login\\.password)"
                + "|images\\.login\\..+\\.password|downloads\\.password");
    }

    public static boolean in(Chart chart) {
        return chart.secretValues().containsValue(Secret.of(TEXT));
    }

    /** Keeps the stand-in from becoming a password. */
    public static void refuse(Cluster cluster) {
        var charts = Charts.of(cluster);
        var logins = Stream.concat(
                cluster.images().logins().values().stream(), charts.stream().flatMap(chart -> chart.login().stream()));
        var passwords = Stream.concat(
                logins.map(login -> login.password()), cluster.downloads().flatMap(it -> it.password()).stream());
        if (charts.stream().anyMatch(UnreadSecrets::in) || passwords.anyMatch(Secret.of(TEXT)::equals)) {
            throw ErrorCode.INVALID_CALL.exception(
                    "the definition was read for inspection only, and lacks secrets that a plan needs:"
                            + " provide the secrets, and read the definition again");
        }
    }
}

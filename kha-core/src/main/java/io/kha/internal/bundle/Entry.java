package io.kha.internal.bundle;

import io.kha.Chart;
import io.kha.internal.releases.ReleaseFile;
import io.kha.internal.util.Logins;
import io.kha.internal.util.Shown;
import java.util.Locale;

/**
 * One file of a bundle.
 *
 * @param name a program with its version, the name of an image, the origin of a chart, or the URL of a manifest
 * @param architecture empty for charts and manifests
 */
public record Entry(Kind kind, String name, String architecture, long size, String sha256) {
    /** What a file is. */
    public enum Kind {
        PROGRAM,
        IMAGE,
        CHART,
        MANIFEST;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static String name(ReleaseFile file) {
        return file.artifact() + " " + file.version();
    }

    static String name(Chart chart) {
        return chart.repository() + "/" + chart.chart() + " " + chart.version();
    }

    /** Without the login that a URL may have. */
    static String name(String url) {
        return Logins.masked(url);
    }

    /** Its name in the cache, which plans show. */
    String fileName() {
        var plain = name.substring(name.lastIndexOf('/') + 1)
                .replaceFirst("@.*", "")
                .replaceAll("[^\\w.+-]", "-");
        return switch (kind) {
            case IMAGE -> plain + "-" + architecture + ".tar";
            case CHART -> plain + ".tgz";
            default -> plain;
        };
    }

    /** Its place in the archive. Equal files share one. */
    String path() {
        return "sha256/" + sha256;
    }

    @Override
    public String toString() {
        return "the " + (kind == Kind.PROGRAM ? "binary" : kind) + " " + Shown.plain(name)
                + (architecture.isEmpty() ? "" : " for " + architecture);
    }
}

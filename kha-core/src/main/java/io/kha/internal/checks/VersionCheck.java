package io.kha.internal.checks;

import io.kha.Version;
import io.kha.internal.model.Draft;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.Shown;
import io.kha.transport.Engine;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Checks that kha can install the version, and that the runtime fits. Versions newer than kha knows are installed like the newest known
 * one.
 */
final class VersionCheck implements Check {
    private static final Pattern MINOR = Pattern.compile("[vV]?1\\.([0-9]{1,2})\\b");

    @Override
    public void check(Draft draft, Findings findings) {
        if (draft.kubernetes() == null) {
            findings.error(
                    "kubernetes",
                    "no version is set",
                    Remedies.of("set a version, for example ", findings.edit(Remedy.VERSION)));
            return;
        }
        var version = draft.version();
        if (version.isEmpty()) {
            var minor = MINOR.matcher(draft.kubernetes().strip());
            var form = minor.lookingAt()
                    ? "for example " + Artifacts.newest(Integer.parseInt(minor.group(1)))
                    : "as 1.MINOR.PATCH";
            findings.error(
                    "kubernetes",
                    Shown.quoted(draft.kubernetes()) + " is not a version",
                    "give all three parts, " + form);
            return;
        }
        Version v = version.get();
        if (v.toString().matches("[0-9.]+-[0-9].*")) { // suffixes of pre-releases begin with a letter
            findings.error(
                    "kubernetes",
                    Shown.quoted(v.toString()) + " is a package version",
                    KeyEdits.write(release(v).toString())
                            .and(Remedies.manual(""))
                            .as(findings.syntax(Remedy.PACKAGE_VERSION, release(v))));
            return;
        }
        if (v.major() != 1 || v.minor() < Release.OLDEST) {
            findings.error(
                    "kubernetes",
                    "version " + Shown.plain(v.toString()) + " is not supported",
                    "use 1." + Release.OLDEST + " to 1." + Release.NEWEST);
            return;
        }
        if (!new Release(v).isKnown()) {
            findings.warning(
                    "kubernetes",
                    "Kubernetes " + Shown.plain(v.toString()) + " is newer than 1." + Release.NEWEST
                            + ", the newest version that this kha knows, and is installed like 1." + Release.NEWEST,
                    "read the release notes and try this version on a test cluster first, or use a newer kha");
        }
        if (v.atLeast(1, 24) && draft.runtime() != null && draft.runtime().engine() == Engine.DOCKER) {
            findings.error(
                    "runtime",
                    "Kubernetes " + v + " has no dockershim, and kha does not support cri-dockerd",
                    Remedies.of("use ", findings.edit(Remedy.CONTAINERD)).orAfter(", ", "or Kubernetes before 1.24"));
        }
        if (!v.atLeast(1, 15) && draft.runtime() != null && draft.runtime().engine() != Engine.DOCKER) {
            findings.error(
                    "runtime",
                    "kha installs Kubernetes before 1.15 with Docker only",
                    Remedies.of("use ", findings.edit(Remedy.DOCKER)).orAfter(", ", "or Kubernetes 1.15 or later"));
        }
    }

    private static String release(Version v) {
        return v.major() + "." + v.minor() + "." + v.patch();
    }

    /** Whether the draft's release lacks a feature. False without a valid version, which is an error of its own. */
    static boolean lacks(Draft draft, Predicate<Release> feature) {
        return draft.version().map(Release::new).filter(feature.negate()).isPresent();
    }
}

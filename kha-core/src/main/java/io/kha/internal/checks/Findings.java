package io.kha.internal.checks;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Wording;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.userfiles.GivenManifest;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.NameForms;
import io.kha.internal.util.Shown;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Collects the problems of a cluster's definition, and has the checks that many settings share. */
final class Findings {
    private static final int LONGEST = 4096;

    private final List<Diagnostic> problems = new ArrayList<>();
    final boolean document;
    final Wording wording;
    boolean needsFiles = true;
    boolean knowsRelease = true;

    /** Creates an empty collection. The remedies are for an author of a document, or for a programmer. */
    Findings(boolean document) {
        this(document, Wording.JAVA);
    }

    Findings(boolean document, Wording wording) {
        this.document = document || wording == Wording.COMMAND;
        this.wording = wording;
    }

    /** Returns what a remedy tells to write: Java, or the same in a document. */
    String syntax(Remedy setting, Object... arguments) {
        return document ? setting.inDocument(arguments) : setting.in(wording, arguments);
    }

    /** The same words, with the edit that they stand for. */
    Remedies edit(Remedy setting, Object... arguments) {
        return document ? setting.ofDocument(arguments) : setting.of(arguments);
    }

    /** Here and in {@link #warning}, the remedy is a text or {@link Remedies}. */
    void error(String where, String what, Object remedy) {
        problems.add(Remedies.of(remedy).error(ErrorCode.INVALID_DEFINITION, wording, where, what));
    }

    void error(String where, Diagnostic what, Remedies remedies) {
        problems.add(
                remedies.to(what.as(Diagnostic.Severity.ERROR, where).withCode(ErrorCode.INVALID_DEFINITION), wording));
    }

    /** A file that an apply sends to hosts is missing or unusable. */
    void missing(String where, String what, String remedy) {
        if (needsFiles) {
            error(where, what, remedy);
        } else {
            warning(where, what, remedy);
        }
    }

    /** Something that kha's list of what Kubernetes accepts lacks. A newer release than kha knows may have it. */
    void unlisted(String where, String thing, String what, String remedy) {
        if (knowsRelease) {
            error(where, what, remedy);
        } else {
            unknown(where, thing);
        }
    }

    void unknown(String where, String thing) {
        warning(where, "kha cannot tell whether this version of Kubernetes has " + thing, "read its release notes");
    }

    /** A manifest could not be downloaded, or else needs the remedy for wrong content. */
    void manifest(String where, ErrorCode code, String trouble, String forContent) {
        var remedy = GivenManifest.isDownloadFailure(code)
                ? "check the URL and this machine's network, proxy and CA settings, or download the manifest and give its file"
                : forContent;
        var severity = needsFiles ? Diagnostic.Severity.ERROR : Diagnostic.Severity.WARNING;
        problems.add(
                Diagnostic.of(severity, where, Shown.reason(trouble), remedy).withCode(code));
    }

    void warning(String where, String what, Object remedy) {
        warning(ErrorCode.INVALID_DEFINITION, where, what, remedy);
    }

    void warning(ErrorCode code, String where, String what, Object remedy) {
        var problem = Diagnostic.warning(where, what, "").withCode(code);
        problems.add(Remedies.of(remedy).to(problem, wording));
    }

    /** Adds the problems of files as problems of the setting that names the files. */
    void beneath(String where, Findings files) {
        files.problems.forEach(
                p -> problems.add(Diagnostics.prefixed(p.where() + ": ", p).as(p.severity(), where)));
    }

    void port(String where, int port) {
        if (port < 1 || port > 65535) {
            error(where, port + " is not a port", "use 1 to 65535");
        }
    }

    /** Checks that a value is one line of printable text. */
    void text(String where, String value) {
        if (value.length() > LONGEST) {
            error(where, "the text has " + value.length() + " characters", "use at most " + LONGEST);
        } else if (value.codePoints().anyMatch(Shown::isControl)) {
            error(where, Shown.quoted(value) + " holds control characters", "use printable text of one line");
        }
    }

    void image(String where, String value) {
        if (!NameForms.image(value)) {
            error(where, Shown.quoted(value) + " is not an image name with a tag", NameForms.IMAGE_REMEDY);
        }
    }

    /** Checks the names and values of a program's flags. */
    void flags(String where, Map<String, String> flags) {
        flags.forEach((name, value) -> {
            if (!NameForms.flag(name)) {
                var bare = name.replaceFirst("^-+", "");
                error(
                        where,
                        Shown.quoted(name) + " is not a flag name",
                        KeyEdits.rename(where + "." + Shown.plain(name), bare)
                                .when(NameForms.flag(bare))
                                .as("write the name without leading dashes, in a-z, 0-9 and -"));
            }
            text(where + "." + Shown.plain(name), value);
        });
    }

    List<Diagnostic> all() {
        return List.copyOf(problems);
    }
}

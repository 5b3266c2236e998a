package io.kha.internal.shell;

import io.kha.transport.Engine;
import io.kha.transport.Read;
import java.util.List;

/** Finds out why a read has no answer, from the errors of the program that was asked. */
record ReadFailures(Transcript transcript) {
    private static final int LIMIT = 300;

    /** The reason in one line; empty if no program printed an error. */
    String why(Read<?> read) {
        String why = "";
        if (read instanceof Read.File f) {
            why = ofPath(f.path());
        } else if (read instanceof Read.Certificates c) {
            why = ofPath(c.path());
        } else if (read instanceof Read.Sysctl s) {
            why = ofPath(Questions.path(s));
        } else if (read instanceof Read.Unit || read instanceof Read.Run) {
            why = first(of("systemctl", "units", ""), of("grep", "environ", ""));
        } else if (read instanceof Read.Package) {
            why = of("dpkg-query", "packages", "");
        } else if (read instanceof Read.Container c) {
            why = first(of("docker", "containers", c.name()), of("docker", "containers", ""));
        } else if (read instanceof Read.Images i) {
            why = i.engine() == Engine.DOCKER ? of("docker", "images-docker", "") : of("ctr", "images-containerd", "");
        }
        return why.length() > LIMIT ? why.substring(0, LIMIT) + ".." : why;
    }

    private String ofPath(String path) {
        return first(
                line(
                        transcript.all("unseen").stream()
                                .flatMap(s -> s.text().lines())
                                .toList(),
                        path),
                of("stat", "stat", path),
                of("sha256sum", "sha", path),
                of("grep", "settings", path),
                of("head", "contents", path));
    }

    /** The program's error about a thing, or its first error; otherwise how the program ended. */
    private String of(String program, String tag, String about) {
        String said = line(transcript.complaints(tag), about);
        if (!said.isEmpty()) {
            return said.startsWith(program) ? said : program + ": " + said;
        }
        int exit = transcript.exit(tag);
        if (exit <= 0 || !about.isEmpty()) {
            return "";
        }
        return exit == 124 || exit == 137
                ? program + " did not answer in time"
                : program + " failed with exit status " + exit;
    }

    private static String line(List<String> lines, String about) {
        return lines.stream().filter(l -> l.contains(about)).findFirst().orElse("");
    }

    private static String first(String... all) {
        for (String one : all) {
            if (!one.isEmpty()) {
                return one;
            }
        }
        return "";
    }
}

package io.kha.internal.shell;

import io.kha.transport.Engine;
import io.kha.transport.Read;
import java.util.List;
import java.util.stream.Stream;

/** Finds out why a read has no answer, from the errors of the program that was asked. */
record ReadFailures(Transcript transcript) {
    private static final int LIMIT = 300;

    /** The reason in one line; empty if no program printed an error. */
    String why(Read<?> read) {
        var why = switch (read) {
            case Read.File file -> ofPath(file.path());
            case Read.Certificates(var path) -> ofPath(path);
            case Read.Sysctl sysctl -> ofPath(Questions.path(sysctl));
            case Read.Unit _, Read.Run _ -> first(of("systemctl", "units", ""), of("grep", "environ", ""));
            case Read.Package _ -> of("dpkg-query", "packages", "");
            case Read.Container(var name) -> first(of("docker", "containers", name), of("docker", "containers", ""));
            case Read.Images(var engine) ->
                engine == Engine.DOCKER ? of("docker", "images-docker", "") : of("ctr", "images-containerd", "");
            case Read.Command _, Read.Api _ -> "";
        };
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
        return Stream.of(all).filter(one -> !one.isEmpty()).findFirst().orElse("");
    }
}

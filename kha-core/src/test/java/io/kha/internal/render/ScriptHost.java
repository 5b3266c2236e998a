package io.kha.internal.render;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Writes the folder that a case sees as {@code /test}: its files, its stand-ins and the real programs. */
final class ScriptHost {
    /** Programs that touch only files and processes. Any other needs a stand-in. */
    private static final String REAL = """
        awk base64 basename bash cat chmod chown cksum cmp comm cp cut date dd df diff dirname du env false find flock grep \
        gzip head id install ln ls mkdir mkfifo mktemp mount mv od openssl paste printf readlink realpath rm rmdir sed seq sh \
        sha256sum sort split stat tail tar tee test timeout touch tr true truncate umount uniq unshare wc xargs""";

    private ScriptHost() {}

    static void write(ScriptCase given, String script, Path folder) throws IOException {
        for (var each : List.of("root", "out", "files", "programs", "stand-ins", "pods")) {
            mode(Files.createDirectories(folder.resolve(each)), "755");
        }
        for (var each : List.of("enter.sh", "runs.sh", "stand-ins.sh")) {
            Files.copy(ScriptCase.FOLDER.resolve("harness").resolve(each), folder.resolve(each));
        }
        for (var each : REAL.split(" ")) {
            Files.createSymbolicLink(
                    folder.resolve("programs").resolve(each), Tool.of(each).file());
        }
        for (var each : List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler", "etcd")) {
            Files.createSymbolicLink(folder.resolve("pods").resolve(each), Path.of("/bin/bash"));
        }
        Files.writeString(folder.resolve("idle"), "echo $$; exec >&-; read -r <>/dev/idle\n");
        Files.writeString(folder.resolve("script"), script);
        for (var each : given.data().path("files").properties()) {
            file(folder.resolve("files" + each.getKey()), each.getKey().endsWith("/"), each.getValue());
        }
        Files.writeString(folder.resolve("case.sh"), standIns(given, folder) + hooks(given));
    }

    private static void file(Path path, boolean isFolder, JsonNode file) throws IOException {
        if (file.isNull()) {
            return;
        }
        Files.createDirectories(isFolder ? path : path.getParent());
        if (file.has("link")) {
            Files.createSymbolicLink(path, Path.of(file.path("link").asString()));
            return;
        }
        if (!isFolder) {
            Files.writeString(path, (file.isObject() ? file.path("text") : file).asString(""));
        }
        mode(path, file.path("mode").asString(isFolder ? "755" : "644"));
    }

    private static void mode(Path path, String octal) throws IOException {
        var permissions = EnumSet.noneOf(PosixFilePermission.class);
        int bit = 1 << 8;
        for (var each : PosixFilePermission.values()) {
            if ((Integer.parseInt(octal, 8) & bit) != 0) {
                permissions.add(each);
            }
            bit >>= 1;
        }
        Files.setPosixFilePermissions(path, permissions);
    }

    private static String standIns(ScriptCase given, Path folder) throws IOException {
        var answers = given.byCall("answers");
        var text = new StringBuilder();
        var choice = new StringBuilder("_choose() { case $1 in\n");
        int number = 0;
        for (var each : answers.entrySet()) {
            var name = "_answer" + number++;
            text.append(function(name, each.getValue()));
            choice.append("%s) _answer=%s _reads=%s ;;\n"
                    .formatted(glob(each.getKey()), name, each.getValue().contains("$input") ? "yes" : ""));
        }
        for (var program : answers.keySet().stream()
                .map(call -> call.split(" ", 2)[0])
                .distinct()
                .toList()) {
            var call = "_call " + program + " \"$@\"";
            text.append(function(program, call));
            // For xargs, env and exec, which know no functions.
            var file = folder.resolve((program.startsWith("/") ? "files" : "stand-ins/") + program);
            Files.createDirectories(file.getParent());
            mode(Files.writeString(file, "#!/bin/bash\n[ -n \"$BASH_ENV\" ] || . /test/stand-ins.sh\n" + call), "755");
        }
        return text + choice.toString() + "*) return 1 ;; esac; }\n";
    }

    private static String hooks(ScriptCase given) {
        var argv = given.argv().stream().map(ScriptHost::quoted).collect(Collectors.joining(" "));
        return "_argv=(" + argv + ")\n"
                + "_has_meanwhile=" + (given.data().has("meanwhile") ? "yes" : "") + "\n"
                + isAmong(given, "reliable") + isAmong(given, "tolerated")
                + function("_setup", given.text("setup"))
                + function("_start", given.text("start"))
                + function("_meanwhile", given.text("meanwhile"))
                + given.text("helpers");
    }

    private static String isAmong(ScriptCase given, String key) {
        var patterns = given.byCall(key).keySet().stream().map(call -> glob(call) + ") return 0 ;; ");
        return function("_" + key, "case $1 in " + patterns.collect(Collectors.joining()) + "*) return 1 ;; esac");
    }

    private static String function(String name, String body) {
        return "function " + name + " { :\n" + body + "\n}\n";
    }

    private static String glob(String pattern) {
        return Arrays.stream(pattern.split("\\*", -1)).map(ScriptHost::quoted).collect(Collectors.joining("*"));
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}

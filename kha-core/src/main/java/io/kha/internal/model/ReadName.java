package io.kha.internal.model;

import io.kha.transport.Read;
import java.util.List;
import java.util.Locale;

/** Names a read in messages. */
public final class ReadName {
    private ReadName() {}

    /** The name of what is read: a path, "the unit x.service", "the output of `x`". */
    public static String of(Read<?> read) {
        return switch (read) {
            case Read.File file -> file.path();
            case Read.Certificates(var path) -> "the certificates in " + path;
            case Read.Unit(var name) -> "the unit " + name;
            case Read.Package(var name) -> "the package " + name;
            case Read.Sysctl(var key) -> "the kernel setting " + key;
            case Read.Images(var engine) -> "the images of " + engine.name().toLowerCase(Locale.ROOT);
            case Read.Container(var name) -> "the container " + name;
            case Read.Run(var id) -> "the run " + id;
            case Read.Command command -> "the output of `" + String.join(" ", words(command.argv())) + "`";
            case Read.Api api -> api.path();
        };
    }

    /** Without the text of a script, which is named after its text: {@code sh -c TEXT NAME ARGUMENT...}. */
    public static List<String> words(List<String> argv) {
        var script =
                argv.size() > 3 && argv.get(0).endsWith("sh") && argv.get(1).equals("-c");
        return script ? argv.subList(3, argv.size()) : argv;
    }
}

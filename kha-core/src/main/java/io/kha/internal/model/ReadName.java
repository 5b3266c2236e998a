package io.kha.internal.model;

import io.kha.internal.objects.DryRun;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.util.List;
import java.util.Locale;

/** Names a read in messages. */
public final class ReadName {
    private ReadName() {}

    /** The name of what is read: a path, "the unit x.service", "the output of `x`". */
    public static String of(Read<?> read) {
        if (read instanceof Read.File f) {
            return f.path();
        } else if (read instanceof Read.Certificates c) {
            return "the certificates in " + c.path();
        } else if (read instanceof Read.Unit u) {
            return "the unit " + u.name();
        } else if (read instanceof Read.Package p) {
            return "the package " + p.name();
        } else if (read instanceof Read.Sysctl s) {
            return "the kernel setting " + s.key();
        } else if (read instanceof Read.Images i) {
            return "the images of " + i.engine().name().toLowerCase(Locale.ROOT);
        } else if (read instanceof Read.Container c) {
            return "the container " + c.name();
        } else if (read instanceof Read.Run r) {
            return "the run " + r.id();
        } else if (read instanceof Read.Command c) {
            return "the output of `" + String.join(" ", words(c.argv())) + "`";
        } else if (read instanceof Read.Api a) {
            return DryRun.shown(a);
        }
        return read.toString();
    }

    /** Without the text of a script, which is named after its text: {@code sh -c TEXT NAME ARGUMENT...}. */
    public static List<String> words(List<String> argv) {
        var script =
                argv.size() > 3 && argv.get(0).endsWith("sh") && argv.get(1).equals("-c");
        return script ? argv.subList(3, argv.size()) : argv;
    }

    /** Why there is no answer, in words. */
    public static String reason(UnknownRead.Why why) {
        return switch (why) {
            case UNASKED -> "nothing has asked for this yet";
            case UNSETTLED -> "earlier steps change this first";
            case UNREACHABLE -> "the host does not answer";
            case UNANSWERED -> "the host gives no answer";
            case TOO_LARGE -> "only files smaller than " + (Read.File.LIMIT >> 20) + " MiB are read";
        };
    }
}

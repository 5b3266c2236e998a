package io.kha.cli;

import io.kha.Bundle;
import io.kha.Cluster;
import io.kha.Downloads;
import io.kha.ErrorCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "bundle",
        description =
                "Packs binaries, images and charts into one file for an air-gapped site, or tests the downloads. Needs skopeo.",
        footer = {
            "%nExamples:",
            "  kha bundle prod.bundle --arch amd64,arm64 --image example/shop:2.1",
            "  kha bundle prod.bundle --check",
            "  kha bundle --probe --arch amd64,arm64",
            "%nThe definition then names the file:  downloads: {bundle: prod.bundle}"
        })
final class BundleCommand extends Subcommand {
    @Parameters(
            paramLabel = "BUNDLE",
            arity = "0..1",
            description = "The file to write. Default: the one that the definition names.")
    private @Nullable Path target;

    @Option(
            names = "--arch",
            paramLabel = "NAME",
            split = ",",
            description = "The hosts' architectures. Default: amd64.")
    private List<String> architectures = new ArrayList<>();

    @Option(names = "--image", paramLabel = "NAME", description = "Add an image that the definition does not show.")
    private List<String> images = new ArrayList<>();

    @Option(
            names = "--without-image",
            paramLabel = "NAME",
            description = "Exclude an image. A trailing * matches all names with that prefix.")
    private List<String> leftOut = new ArrayList<>();

    @Option(
            names = "--helm",
            paramLabel = "FILE",
            description =
                    "A Helm binary for this machine, to render charts. Default: the masters' Helm binary, which runs only on Linux.")
    private @Nullable Path helm;

    @Mixin
    private Cache cache = new Cache();

    @Option(names = "--check", description = "Write nothing: check the digests in a bundle, and list its contents.")
    private boolean check;

    @Option(
            names = "--probe",
            description =
                    "Write no bundle: test every URL, digest, archive and image. Needs no host. Exits with 2 if one fails.")
    private boolean probe;

    @Override
    public Integer call() {
        if (probe) {
            return probed();
        }
        var bundle = check ? checked() : written();
        result(bundle, bundle);
        return Main.DONE;
    }

    private int probed() {
        if (check || target != null) {
            throw ErrorCode.INVALID_CALL.exception("--probe uses no bundle", "leave out the file and --check");
        }
        var cluster = definition();
        var report = Interruption.interrupts(() -> Bundle.probe(cluster, this::options));
        result(report, report);
        return report.passed() ? Main.DONE : Main.DIFFERS;
    }

    private Bundle checked() {
        if (helm != null || !architectures.isEmpty() || !images.isEmpty() || !leftOut.isEmpty()) {
            throw ErrorCode.INVALID_CALL.exception(
                    "--check writes nothing", "leave out --arch, --image, --without-image and --helm");
        }
        var bundle = target != null ? target : named(definition());
        terminal().err().println("checking the digests in " + bundle);
        return Bundle.read(bundle);
    }

    private Bundle written() {
        var cluster = definition();
        var to = target != null ? target : named(cluster);
        return Interruption.interrupts(() -> Bundle.write(cluster, to, this::options));
    }

    private Path named(Cluster cluster) {
        return cluster.downloads()
                .flatMap(Downloads::bundle)
                .orElseThrow(() -> ErrorCode.INVALID_CALL.exception(
                        "the definition names no bundle", "give a file, as in `kha bundle prod.bundle`"));
    }

    private void options(Bundle.Options options) {
        options.image(images.toArray(String[]::new))
                .withoutImage(leftOut.toArray(String[]::new))
                .downloadCache(cache.folder(terminal().environment()))
                .listener(terminal().err()::println);
        if (!architectures.isEmpty()) {
            options.architectures(architectures.toArray(String[]::new));
        }
        if (helm != null) {
            options.helm(helm);
        }
    }
}

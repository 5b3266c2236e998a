package io.kha.examples.bench;

import io.kha.Cluster;
import io.kha.Kha;
import io.kha.Progress;
import io.kha.Version;
import io.kha.examples.Lab;
import io.kha.k8s.Application;
import io.kha.k8s.ClusterClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import okhttp3.OkHttpClient;

/** An upgrade of the lab's cluster, by kha or by a script, while clients ask the API and an application. kha builds the cluster for both. */
final class UpgradeBench {
    private UpgradeBench() {}

    /** FOLDER VERSION kha|by-hand. The folder has the script and the application. */
    public static void main(String[] args) throws IOException, InterruptedException {
        var folder = Path.of(args[0]);
        var lab = Lab.ofThisProcess();
        var newer = lab.at(Version.parse(args[1]));
        var cluster = withApplication(lab);
        try (var kha = Kha.over(lab.ssh())) {
            kha.apply(kha.plan(cluster)).orThrow();
            var access = kha.access(cluster);
            try (var client = ClusterClient.through(lab.ssh(), cluster, access)) {
                Application.deploy(client.api(), Files.readString(folder.resolve("web.yaml")));
            }
            var service = "http://" + cluster.masters().getFirst().address() + ":30080/";
            try (var api = Requests.toApi(access.kubeconfig().reveal());
                    var web = new Requests(new OkHttpClient(), service)) {
                Pause.of(Duration.ofSeconds(10)); // classes are loaded, and kube-proxy has made the Service's rules
                double apiFrom = api.now();
                double webFrom = web.now();
                try {
                    if (args[2].equals("kha")) {
                        kha.apply(kha.plan(withApplication(newer)), Progress.console())
                                .orThrow();
                    } else {
                        byHand(folder.resolve("by-hand"), newer);
                    }
                    System.out.printf("%6.1f s  in all%n", api.now() - apiFrom);
                } finally {
                    tell("the API", api, apiFrom);
                    tell("the application", web, webFrom);
                }
            }
        }
    }

    private static Cluster withApplication(Lab lab) {
        var image = Path.of(lab.env().get("LAB_IMAGES"), "nginx.tar");
        return lab.inLayout()
                .with(c -> c.images(i -> i.archives(
                        Stream.concat(i.archives().stream(), Stream.of(image)).toArray(Path[]::new))));
    }

    private static void byHand(Path script, Lab newer) throws IOException, InterruptedException {
        var process = new ProcessBuilder(script.toString()).inheritIO();
        process.environment().putAll(newer.env());
        int exit = process.start().waitFor();
        if (exit != 0) {
            throw new IllegalStateException(script + " ended with status " + exit);
        }
    }

    private static void tell(String what, Requests requests, double from) {
        var answers = requests.since(from);
        System.out.printf("%s: %s%n", what, Figures.of(answers));
        answers.stream()
                .filter(answer -> !answer.ok())
                .limit(20)
                .forEach(answer -> System.out.printf("  at %.0f s: %s%n", answer.at() - from, answer.failure()));
    }
}

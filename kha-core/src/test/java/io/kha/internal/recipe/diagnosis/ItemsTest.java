package io.kha.internal.recipe.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Host;
import io.kha.fixtures.Needs;
import io.kha.transport.Batch;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Local;
import io.kha.transport.Read;
import io.kha.transport.Watch;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is chosen from a host's answers, and how much of it. */
class ItemsTest {
    private static String ask(Read.Command read) throws InterruptedException {
        try (var connection = Local.machine().connect(Host.of("here", "127.0.0.1"))) {
            var answer = (CommandAnswer) connection
                    .execute(Batch.reading(List.of(read)), Watch.NONE)
                    .answers()
                    .get(read);
            assertTrue(answer.ok(), answer::toString);
            return answer.out();
        }
    }

    @Test
    void aRealShellListsFilesAndGivesTheirEnds(@TempDir Path folder) throws Exception {
        Needs.root();
        var text = "a line\n".repeat(60_000) + "the cause\n";
        var log = Files.writeString(folder.resolve("it's $(a) ü.log"), text);
        Files.writeString(folder.resolve("ca.key"), "");
        var listing = new Listing(List.of(folder + "/*.log"));

        var files = listing.files(ask(listing.read()));

        long changed = Files.getLastModifiedTime(log).toInstant().getEpochSecond();
        assertEquals(List.of(new Listing.File(log.toString(), text.length(), changed)), files);
        var item = Item.of("log", Item.Kind.LOG, files.getFirst());
        assertEquals(text.substring(text.length() - Item.LARGEST), ask(item.read(item.size())));
    }

    @Test
    void aListingHasOnlyWhatWasAskedFor() {
        var listing = new Listing(List.of("/etc/a/*/b.conf"));
        var answer = "1 1 /etc/a/../b.conf\n1 1 /etc/kubernetes/admin.conf\nx 1 /etc/a/x/b.conf\n2 3 /etc/a/y/b.conf\n";
        assertEquals(List.of(new Listing.File("/etc/a/y/b.conf", 2, 3)), listing.files(answer));
    }

    @Test
    void theNewestLogsOfTheSystemAreTakenOnce() {
        var files = """
            9 1 /var/log/pods/kube-system_etcd-m1_1a/etcd/0.log
            9 4 /var/log/pods/kube-system_etcd-m1_1a/etcd/2.log
            9 3 /var/log/pods/kube-system_etcd-m1_1a/etcd/2.log.20260101-000000
            9 3 /var/log/pods/kube-system_etcd-m1_1a/etcd/2.log.20250101-000000.gz
            9 2 /var/log/pods/kube-system_etcd-m1_1a/etcd/1.log
            9 0 /var/log/pods/kube-system_dns-x.y_2b/dns/7.log
            """;
        var containers = """
            k8s_dns_dns-x.y_kube-system_2b_7
            k8s_POD_dns-x.y_kube-system_2b_0
            k8s_web_web-1_shop_3c_0
            kha-etcd
            a-container-of-the-user
            """;
        assertEquals(
                List.of(
                        "pods/kube-system_dns-x.y_2b/dns/7.log OUTPUT",
                        "containers/kha-etcd.log OUTPUT",
                        "pods/kube-system_etcd-m1_1a/etcd/2.log LOG",
                        "pods/kube-system_etcd-m1_1a/etcd/2.log.20260101-000000 LOG",
                        "pods/kube-system_etcd-m1_1a/etcd/1.log LOG"),
                PodLogs.of(files, containers).stream()
                        .map(item -> item.name() + " " + item.kind())
                        .toList());
    }

    @Test
    void theLimitIsTheLargestWithWhichAllFit() {
        var random = new Random(1);
        for (int turn = 0; turn < 1000; turn++) {
            var items = random.ints(random.nextInt(40), 0, Item.LARGEST + 1)
                    .mapToObj(size -> new Item("", Item.Kind.LOG, List.of(), size))
                    .toList();
            long room = random.nextInt(5_000_000);
            IntToLongFunction taken = most -> items.stream()
                    .mapToLong(item -> Math.min(most, item.size()))
                    .sum();
            int limit = Item.limit(items, room);
            assertTrue(taken.applyAsLong(limit) <= room);
            assertTrue(limit == Item.LARGEST || taken.applyAsLong(limit + 1) > room);
        }
    }
}

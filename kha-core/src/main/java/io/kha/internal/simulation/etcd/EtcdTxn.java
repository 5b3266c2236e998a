package io.kha.internal.simulation.etcd;

import static io.kha.internal.util.JsonTrees.asText;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.kha.internal.pki.LeafCheck;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.util.Protobuf;
import io.kha.testing.Program;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/** kha's question to the members of an existing etcd. Called with the fleet's lock held. */
public final class EtcdTxn {
    private static final Pattern AUTHORITY = Pattern.compile("certificate-authority-data: \"?([\\w+/=]+)");

    private EtcdTxn() {}

    /** The arguments are the three files, the request, and the members. */
    public static CommandAnswer run(SimulatedHost host, List<String> arguments) {
        if (!host.installed("curl").installed()) {
            return Program.failed(127, "");
        }
        var out = new StringBuilder();
        arguments.stream().skip(4).forEach(url -> out.append(url + " " + answer(host, arguments, url) + "\n"));
        return new CommandAnswer(out.indexOf(" ok ") < 0 ? 1 : 0, out.toString(), "");
    }

    private static String answer(SimulatedHost host, List<String> files, String url) {
        var etcd = EtcdClusters.in(host.fleet());
        var member = etcd.at(url, host).orElse(null);
        if (!files.subList(0, 3).stream().allMatch(path -> host.file(path).isFile())) {
            return "failed curl: (58) could not load PEM client certificate";
        }
        if (member == null) {
            return "failed curl: (7) Couldn't connect to server";
        }
        var trusted = member.settings().certificates().stream()
                .map(member.host()::text)
                .toList();
        if (trusted.stream().map(String::strip).noneMatch(host.text(files.get(0))::contains)) {
            return "failed curl: (60) SSL certificate problem: unable to get local issuer certificate";
        }
        if (HostParts.of(host).validity.expired(files.get(1))
                || trusted.stream().noneMatch(ca -> LeafCheck.isLeafOf(host.text(files.get(1)), ca))) {
            return "failed curl: (56) sslv3 alert bad certificate";
        }
        if (!etcd.hasQuorum(member.cluster())) {
            return "failed curl: (28) Operation timed out";
        }
        var http =
                "HTTP/2 200\r\n\r\n" + new String(response(member.cluster()).grpc(), ISO_8859_1) + "grpc-status: 0\r\n";
        return "ok " + Base64.getEncoder().encodeToString(http.getBytes(ISO_8859_1));
    }

    /** The authority is that of cluster-info: simulated apiservers publish none themselves. */
    private static Protobuf response(EtcdCluster etcd) {
        var info = etcd.objects.get("configmaps", "kube-public", "cluster-info");
        var authority = AUTHORITY.matcher(info == null ? "" : asText(info.at("/data/kubeconfig")));
        var value = authority.find() ? Base64.getDecoder().decode(authority.group(1)) : new byte[0];
        var count = Protobuf.EMPTY.with(4, etcd.objects.get("namespaces", "", "kube-system") == null ? 0 : 200);
        var owner = Protobuf.EMPTY.with(2, Protobuf.EMPTY.with(5, value));
        return Protobuf.EMPTY
                .with(1, Protobuf.EMPTY.with(1, etcd.id))
                .with(3, Protobuf.EMPTY.with(1, count))
                .with(3, Protobuf.EMPTY.with(1, owner));
    }
}

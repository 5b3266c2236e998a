package io.kha.internal.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Addons;
import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Host;
import io.kha.Programs;
import io.kha.Secret;
import io.kha.internal.util.YamlTrees;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.MissingNode;

/** Which values of a chart a plan shows. */
class PublicValuesTest {
    private static final Chart SHOP = Chart.of("shop", "oci://example.org", "shop", "1.0.0");

    /** Another chart has the secret {@code 77Gi}, and a Secret of the release has {@code size=88Gi} and {@code 0}. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {image: {registry: 'r.test:5000', repository: a/b, tag: 1.0.3-alpine}} | x | r.test:5000 a/b 1.0.3-alpine
            {a: {imageTag: sha-0a1b2c3, image: 'a/b:v2'}, keycloak: {version: '26.1'}} | x | a/b:v2 sha-0a1b2c3 26.1
            {resources: {limits: {cpu: 500m, nvidia.com/gpu: '1'}}, storageSize: 1.5Ti} | x | 500m "1" 1.5Ti
            {log: {level: debug}, service: {port: 8443, type: NodePort}, timeout: 1h30m} | x | debug 8443 NodePort 1h30m
            {image: swordfish, size: '739104', tag: hunter2, a: {image: {tag: correct-horse}}} | x |
            {colour: 10Gi, hook: v1.2.3, support: 8443, env: [{name: size, value: 1Gi}]} | x |
            {passwords: {cpu: 1m}, auth: {version: v1.2}, extraEnv: {SIZE: 1Gi}, apiKeys: {tag: v1.3}} | x |
            {password: 10Gi, size: 10Gi, memory: 110Gi} | size | 110Gi
            {url: 'redis://u:v1.2.3@db', image: 'a/b:v1.2.3'} | image |
            {size: 77Gi, a: {b: x77Giy}} | a |
            {size: 88Gi, memory: 8Gi} | x | 8Gi
            {size: 88Gi} | size | 88Gi
            {ingress: {hosts: [a.test], secrets: [{key: k}], token: t}, ingressB: b} | ingress | a.test
            {auth: {username: ada, pin: '1234'}} | auth | ada
            {args: [--password, hunter2, -v]} | args | --password -v
            {a.b: c, a: {b: d}} | a\\.b | c
            {a: "x;   b: 1\\ny"} | a | "x; b: 1\\ny"
            """)
    void shown(String values, String declared, String expected) {
        var chart = SHOP.values(values).publicValues(declared);
        var other = SHOP.name("other").secretValue("a", Secret.of("77Gi"));
        var cluster = Cluster.of(
                "prod",
                c -> c.kubernetes("1.36.2")
                        .masters(Host.of("m1", "10.0.0.1"))
                        .network(Cni.bridge("10.244.0.0/16"))
                        .programs(Programs.present())
                        .addons(Addons.of(chart, other).helm(Path.of("/bin/sh"))));
        var secret = YamlTrees.read("{kind: Secret, data: {a: c2l6ZT04OEdp}, stringData: {b: '0'}}");
        var shown = new PublicValues(chart, cluster, MissingNode.getInstance(), Set.of(), secret.stream())
                .values(ChartValues.of(chart, cluster)).values().stream()
                        .filter(value -> !value.equals(PublicValues.HIDDEN))
                        .map(PublicValues::text)
                        .collect(Collectors.joining(" "));
        assertEquals(expected == null ? "" : expected, shown);
    }
}

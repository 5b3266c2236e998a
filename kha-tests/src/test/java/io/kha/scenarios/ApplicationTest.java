package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Programs;
import io.kha.k8s.Application;
import io.kha.k8s.ClusterClient;
import io.kha.k8s.Examples;
import io.kha.testing.SimulatedFleet;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.openapi.apis.AppsV1Api;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An application in a simulated cluster. */
public class ApplicationTest {
    public static final String WEB = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web, namespace: shop}
            spec:
              replicas: 2
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec:
                  containers:
                    - {name: web, image: 'registry.example.org:5000/web:1', ports: [{containerPort: 8080}]}
                    - {name: log, image: log}
            ---
            apiVersion: example.org/v1
            kind: Gadget
            metadata: {name: g, namespace: shop}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: web, namespace: shop}
            spec: {selector: {app: wbe}, ports: [{port: 80, targetPort: 8080}]}
            ---
            apiVersion: v1
            kind: Namespace
            metadata: {name: shop}
            ---
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: gadgets.example.org}
            spec:
              group: example.org
              scope: Namespaced
              names: {kind: Gadget, plural: gadgets}
              versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
            """;

    private ClusterClient client;
    private ApiClient api;

    @BeforeEach
    void cluster() {
        var cluster = Examples.ha().with(c -> c.programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
        var fleet = SimulatedFleet.of(cluster);
        try (var kha = Kha.over(fleet, o -> o.executor(Runnable::run))) {
            kha.apply(kha.plan(cluster)).orThrow();
            client = ClusterClient.through(fleet, cluster, kha.access(cluster));
        }
        api = client.api();
    }

    @AfterEach
    void close() {
        client.close();
    }

    @Test
    void isDeployed_exposed_scaledAndRolled() throws Exception {
        var shop = Application.deploy(api, WEB);
        assertEquals("Deployment shop/web", shop.toString());
        assertEquals(
                List.of(
                        "web: strategy set: an old pod stops only when a new one is ready (maxUnavailable 0)",
                        "web: readinessProbe set: the container web accepts connections on port 8080",
                        "web: preStop set: the container web answers for 5 more seconds when its pod terminates",
                        "web: the container log has neither a readinessProbe nor ports, so a new pod counts as ready before"
                                + " it answers: add a readinessProbe",
                        "the Service web has no pods: none has the labels {app=wbe}"),
                shop.notes());
        var outside = shop.expose(8080);
        assertEquals(4, outside.addresses().size());
        assertTrue(outside.toString().startsWith("192.168.60.71:" + outside.port() + ", "), outside::toString);
        assertEquals(outside.port(), shop.expose(8080).port());

        shop.scale(3);
        shop.roll("registry.example.org:5000/web:2");
        var now = new AppsV1Api(api).readNamespacedDeployment("web", "shop").execute();
        assertEquals(3, now.getSpec().getReplicas());
        var containers = now.getSpec().getTemplate().getSpec().getContainers();
        assertEquals("registry.example.org:5000/web:2", containers.get(0).getImage());
        assertEquals("log", containers.get(1).getImage());
        var e = assertThrows(KhaException.class, () -> shop.roll("other:2"));
        assertTrue(e.getMessage().startsWith("web has 2 containers, of which 0 have an image other: "), e::toString);
    }

    @Test
    void anUnknownKindIsRefusedBeforeAnythingIsChanged() {
        var wrong = "{apiVersion: apps/v1, kind: Gizmo, metadata: {name: x}}";
        var e = assertThrows(KhaException.class, () -> Application.deploy(api, WEB + "---\n" + wrong));
        assertEquals(
                "the cluster has no Gizmo of apps/v1: install the CRD of this kind, or remove the object from the manifest",
                e.getMessage());
        e = assertThrows(KhaException.class, () -> Application.named(api, "shop", "web"));
        assertEquals("the cluster has no Deployment shop/web", e.getMessage());
    }
}

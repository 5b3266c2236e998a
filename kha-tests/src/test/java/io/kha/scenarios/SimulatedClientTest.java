package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Addons;
import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.Manifests;
import io.kha.k8s.ClusterClient;
import io.kha.k8s.OpensTunnels;
import io.kha.testing.SimulatedFleet;
import io.kubernetes.client.common.KubernetesListObject;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.custom.V1Patch;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.openapi.ApiException;
import io.kubernetes.client.openapi.apis.AppsV1Api;
import io.kubernetes.client.openapi.apis.CoreV1Api;
import io.kubernetes.client.openapi.apis.VersionApi;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.util.PatchUtils;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The official client, which validates every answer, works with each kind that the manual names for simulated hosts. */
@OpensTunnels
class SimulatedClientTest {
    private static final String SHOP = """
            {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {SELECTOR, TEMPLATE}}
            ---
            {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {serviceName: web, SELECTOR, TEMPLATE,
              volumeClaimTemplates: [{metadata: {name: data}, spec: {resources: {requests: {storage: 1Gi}}}}]}}
            ---
            {apiVersion: batch/v1, kind: Job, metadata: {name: once}, spec: {TEMPLATE}}
            ---
            {apiVersion: v1, kind: ReplicationController, metadata: {name: old}, spec: {replicas: 0, TEMPLATE}}
            ---
            {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: NodePort, selector: {app: web}, ports: [{port: 443}]}}
            ---
            {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web}, spec: {maxUnavailable: 1, SELECTOR}}
            ---
            {apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.shop.example.org},
              spec: {group: shop.example.org, version: v1, groupPriorityMinimum: 1, versionPriority: 1, service: {namespace: default, name: web}}}
            ---
            {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: carts.example.org},
              spec: {group: example.org, scope: Namespaced, names: {kind: Cart, plural: carts}, versions: [{name: v1, served: true, storage: true}]}}
            ---
            {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: web},
              webhooks: [{name: web.example.org, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {service: {namespace: default, name: web}}}]}
            """.replace("SELECTOR", "selector: {matchLabels: {app: web}}").replace(
            "TEMPLATE", "template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: web}]}}");

    /** Each of the client's classes with its kinds. Owners come after what they own, so that each kind has an object to delete. */
    private static final List<String> KINDS = List.of(
            "CoreV1 Pod PersistentVolumeClaim ConfigMap Secret Endpoints Service ServiceAccount ReplicationController",
            "AppsV1 DaemonSet Deployment StatefulSet",
            "BatchV1 Job",
            "PolicyV1 PodDisruptionBudget",
            "CoordinationV1 Lease",
            "RbacAuthorizationV1 ClusterRole ClusterRoleBinding",
            "ApiregistrationV1 APIService",
            "ApiextensionsV1 CustomResourceDefinition",
            "AdmissionregistrationV1 ValidatingWebhookConfiguration",
            "CoreV1 Namespace Node");

    private static final Cluster CLUSTER = Cluster.of(
            "test",
            c -> c.kubernetes("1.36.2")
                    .masters(Host.of("m", "10.0.0.11"))
                    .workers(Host.of("w", "10.0.0.21"))
                    .etcd(Etcd.stacked())
                    .network(Cni.flannel("10.244.0.0/16"))
                    .addons(Addons.of(Manifests.of("shop", SHOP), Chart.of("db", "oci://example.org/db", "1.0.0"))
                            .helm(Path.of("/bin/sh"))));

    private final SimulatedFleet fleet = Built.fleet(CLUSTER);
    private ClusterClient client;

    @BeforeEach
    void connect() {
        try (var kha = Built.kha(fleet)) {
            client = ClusterClient.through(fleet, CLUSTER, kha.access(CLUSTER));
        }
    }

    @AfterEach
    void close() {
        client.close();
    }

    @Test
    void everyKindIsListedReadAndDeleted() {
        assertAll(KINDS.stream()
                .map(line -> line.split(" "))
                .flatMap(words -> Stream.of(words).skip(1).map(kind -> () -> use(words[0], kind))));
    }

    private void use(String group, String kind) throws ReflectiveOperationException {
        var type = Class.forName(CoreV1Api.class.getName().replace("CoreV1", group));
        var api = type.getConstructor(ApiClient.class).newInstance(client.api());
        var namespaced =
                Stream.of(type.getMethods()).anyMatch(method -> method.getName().equals("readNamespaced" + kind));
        var items =
                ((KubernetesListObject) call(api, "list" + kind + (namespaced ? "ForAllNamespaces" : ""))).getItems();
        assertFalse(items.isEmpty(), kind);
        for (var item : items) {
            var read = (KubernetesObject) callFor(api, "read", kind, item.getMetadata());
            assertEquals(kind, read.getKind());
            assertEquals(item.getMetadata().getUid(), read.getMetadata().getUid());
        }
        callFor(api, "delete", kind, items.getLast().getMetadata());
    }

    private static Object callFor(Object api, String verb, String kind, V1ObjectMeta object)
            throws ReflectiveOperationException {
        return object.getNamespace() == null
                ? call(api, verb + kind, object.getName())
                : call(api, verb + "Namespaced" + kind, object.getName(), object.getNamespace());
    }

    private static Object call(Object api, String method, Object... texts) throws ReflectiveOperationException {
        var types = Collections.nCopies(texts.length, String.class).toArray(Class<?>[]::new);
        var request = api.getClass().getMethod(method, types).invoke(api, texts);
        try {
            return request.getClass().getMethod("execute").invoke(request);
        } catch (InvocationTargetException e) {
            throw new AssertionError(method + List.of(texts) + ": " + e.getCause(), e.getCause());
        }
    }

    @Test
    void theApiAndItsPodHaveTheVersion() throws ApiException {
        assertEquals("v1.36.2", new VersionApi(client.api()).getCode().execute().getGitVersion());
        var pod = new CoreV1Api(client.api())
                .readNamespacedPod("kube-apiserver-m", "kube-system")
                .execute();
        assertEquals(
                "registry.k8s.io/kube-apiserver:v1.36.2",
                pod.getSpec().getContainers().getFirst().getImage());
    }

    @Test
    void aDeadNodeAndPendingPodsAreListed() throws ApiException {
        fleet.crash(fleet.host("w"));
        var core = new CoreV1Api(client.api());
        assertEquals(2, core.listNode().execute().getItems().size());
        assertTrue(core.listPodForAllNamespaces().execute().getItems().stream()
                .anyMatch(pod -> "Pending".equals(pod.getStatus().getPhase())));
    }

    @Test
    void aDeploymentIsCreatedChangedScaledAndDeleted() throws ApiException {
        var apps = new AppsV1Api(client.api());
        var spec = apps.readNamespacedDeployment("web", "default").execute().getSpec();
        var own = new V1Deployment().metadata(new V1ObjectMeta().name("own")).spec(spec);
        var read = apps.readNamespacedDeployment("own", "default");
        apps.createNamespacedDeployment("default", own).execute();
        apps.replaceNamespacedDeployment("own", "default", read.execute().spec(spec.replicas(2)))
                .execute();
        assertEquals(2, read.execute().getStatus().getReadyReplicas());

        var patch = apps.patchNamespacedDeployment("own", "default", new V1Patch("{\"spec\": {\"replicas\": 3}}"));
        PatchUtils.patch(
                V1Deployment.class,
                () -> patch.buildCall(null),
                V1Patch.PATCH_FORMAT_STRATEGIC_MERGE_PATCH,
                client.api());
        var scale = apps.readNamespacedDeploymentScale("own", "default").execute();
        assertEquals(3, scale.getStatus().getReplicas());

        scale.getSpec().setReplicas(4);
        apps.replaceNamespacedDeploymentScale("own", "default", scale).execute();
        assertEquals(spec.replicas(4), read.execute().getSpec());

        assertEquals(
                "Success",
                apps.deleteNamespacedDeployment("own", "default").execute().getStatus());
        assertEquals(404, assertThrows(ApiException.class, read::execute).getCode());
    }
}

/**
 * Builds and keeps highly available Kubernetes clusters over SSH. Start with the package {@link io.kha}.
 *
 * <p>{@link io.kha.testing} has simulated hosts for your tests. {@link io.kha.step} is for steps and checks of your own, and {@link
 * io.kha.transport} for other ways to reach hosts. Real clusters also need the modules kha-ssh and kha-k8s.
 */
@SuppressWarnings("module") // kha-ssh and kha-k8s are compiled later
module io.kha.core {
    requires static org.jspecify;
    requires org.slf4j;
    requires tools.jackson.databind;
    requires tools.jackson.dataformat.yaml;
    requires freemarker;
    requires org.apache.commons.compress;
    requires org.apache.httpcomponents.client5.httpclient5;
    requires org.apache.httpcomponents.core5.httpcore5;
    requires jdk.net; // HttpClient needs it, but an automatic module cannot require it
    requires inet.ipaddr;
    requires io.github.javadiffutils;
    requires io.github.resilience4j.core;
    requires org.semver4j;
    requires org.bouncycastle.provider;
    requires org.bouncycastle.pkix;
    requires org.yaml.snakeyaml;

    exports io.kha;
    exports io.kha.step;
    exports io.kha.testing;
    exports io.kha.transport;
    exports io.kha.internal.shell to
            io.kha.ssh;
    exports io.kha.internal.model to
            io.kha.k8s;
    exports io.kha.internal.nodes to
            io.kha.k8s;
    exports io.kha.internal.objects to
            io.kha.k8s;
    exports io.kha.internal.recipe.workloads to
            io.kha.k8s;
    exports io.kha.internal.releases to
            io.kha.k8s;
    exports io.kha.internal.remedy to
            io.kha.k8s,
            io.kha.ssh;
    exports io.kha.internal.render to
            io.kha.k8s;
    exports io.kha.internal.step to
            io.kha.k8s;
    exports io.kha.internal.userfiles to
            io.kha.k8s;
    exports io.kha.internal.util to
            io.kha.k8s,
            io.kha.ssh;

    opens io.kha to
            tools.jackson.databind;
    opens io.kha.internal.recipe.identity to
            tools.jackson.databind;
    opens io.kha.internal.step to
            tools.jackson.databind;
    opens io.kha.internal.document to
            tools.jackson.databind;

    uses io.kha.internal.step.StatusParts;
    uses io.kha.step.ClusterApi;
    uses io.kha.internal.step.StandardSteps;

    provides io.kha.internal.step.StandardSteps with
            io.kha.internal.recipe.RecipeProvider;
}

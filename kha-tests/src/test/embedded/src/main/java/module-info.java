/** A program that embeds kha, on the module path. */
module embedded {
    requires io.kha.ssh;

    uses io.kha.step.ClusterApi;
}

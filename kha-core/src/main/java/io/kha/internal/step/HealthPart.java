package io.kha.internal.step;

/** A part of a status that a cluster's health is computed from, so verify reads it too. */
public interface HealthPart extends StatusPart {
    /** Components that have instances but no leader. */
    String APISERVER = "apiserver";

    String ENDPOINT = "endpoint";

    /** Has an instance for each witness that the API serves: a master whose apiserver was ready when its host was read. */
    String SERVES = "serves";

    /** The endpoint in use, if it is not the definition's. It counts as working unless it is known to be down. */
    String OTHER_ENDPOINT = "other endpoint";

    /** Has the address at which kube-proxy finds the API, if it is not the definition's endpoint. */
    String PROXY_ENDPOINT = "endpoint of kube-proxy";

    /** With a master's name, has an instance for each etcd member that its apiserver names. */
    String ETCD_OF = "etcd of ";

    /** With the name of an essential workload, has an instance for each master whose address it depends on. */
    String MASTERS_OF = "masters of ";

    /** Has an instance for each adopted node that keeps its kubelet. */
    String KEPT_KUBELET = "kept kubelet";

    /** The masters that provide an endpoint which kha does not run. */
    String PROVIDER = "endpoint provider";

    /** Has an instance for each master that somebody's HAProxy does not list. */
    String UNLISTED = "unlisted";

    /** Has an instance if kha has looked for the endpoint's providers, and no master is one. */
    String NO_PROVIDER = "no provider";

    /** Has an instance if the hosts have no cluster yet. */
    String UNBUILT = "unbuilt";

    /** Has an instance for each host that cannot write to a disk. */
    String BAD_DISK = "bad disk";

    /** Has an instance for each host that is up, but on which kha cannot log in. */
    String NO_LOGIN = "no login";

    /** Has an instance for each host on which a probe failed. */
    String UNREAD = "unread";

    /** Has those instances of a component that the API rejects, although their pods are Ready. */
    static String rejected(String component) {
        return "rejected " + component;
    }

    static boolean is(StatusPart part) {
        return part instanceof HealthPart || part.findsLeaders();
    }
}

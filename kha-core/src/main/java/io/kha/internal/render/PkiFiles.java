package io.kha.internal.render;

import io.kha.internal.nodes.ControlPlanePaths;
import io.kha.transport.FileState;
import java.util.List;

/**
 * The paths of certificates and keys on the hosts, where kubeadm and etcd expect them. Add {@link #CERTIFICATE} or {@link #KEY} to the
 * path of a pair.
 */
public final class PkiFiles {
    /** The suffix of a certificate's path. */
    public static final String CERTIFICATE = ".crt";

    /** The suffix of a key's path. */
    public static final String KEY = ".key";

    /** The folder of all certificates and keys, except etcd's. */
    public static final String FOLDER = PkiFiles.USUAL + "/";
    /** The same as kubeadm's {@code certificatesDir}. */
    public static final String USUAL = ControlPlanePaths.PKI;

    /** The cluster's CA. */
    public static final String CLUSTER_CA = FOLDER + "ca";

    /** The front-proxy CA, for requests that the apiservers pass on to extension servers. */
    public static final String FRONT_PROXY_CA = FOLDER + "front-proxy-ca";

    /** The apiservers' client certificate for etcd. */
    public static final String ETCD_CLIENT = FOLDER + "apiserver-etcd-client";

    /** The apiservers' client certificate for kubelets. */
    public static final String KUBELET_CLIENT = FOLDER + "apiserver-kubelet-client";

    /** The apiservers' client certificate for extension servers. */
    public static final String FRONT_PROXY_CLIENT = FOLDER + "front-proxy-client";

    /** The key that signs the tokens of service accounts. */
    public static final String TOKEN_KEY = FOLDER + "sa.key";

    /** The public key that checks those tokens. */
    public static final String TOKEN_PUBLIC_KEY = FOLDER + "sa.pub";

    /** The folder of the files that etcd's members need. */
    public static final String ETCD_FOLDER = FOLDER + "etcd";

    /** etcd's CA. */
    public static final String ETCD_CA = ETCD_FOLDER + "/ca";

    /** A member's server certificate for clients. */
    public static final String ETCD_SERVER = ETCD_FOLDER + "/server";

    /** A member's certificate for other members. */
    public static final String ETCD_PEER = ETCD_FOLDER + "/peer";

    private PkiFiles() {}

    /** Whether kubeadm or kha keeps this file in the folder of the certificates, which kubespray calls ssl. */
    public static boolean isOwn(String path) {
        return path.matches("/etc/kubernetes/(pki|ssl)/((etcd|existing-etcd|rotation|admin|kha|audit-policy-).*"
                + "|(sa|(front-proxy-)?ca|front-proxy-client|apiserver(-(etcd|kubelet)-client)?)\\.[\\w.]+)");
    }

    /** Whether {@link #USUAL}, in this state, is a link to a folder beside it. */
    public static boolean leadsTo(FileState usual, String folder) {
        return usual.kind() == FileState.Kind.LINK
                && List.of(folder, folder.replace("/etc/kubernetes/", ""))
                        .contains(usual.sha256().replaceFirst("/$", ""));
    }
}

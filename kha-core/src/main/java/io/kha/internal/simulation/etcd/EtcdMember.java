package io.kha.internal.simulation.etcd;

/** A member as its cluster knows it. */
public final class EtcdMember {
    public final long id;
    public final String peerUrl;
    public String name;
    String clientUrl = "";
    public boolean learner;
    boolean started;
    long logEnd;

    /** The size of its database, which only a defragmentation shrinks. */
    public long bytes = EtcdSpace.EMPTY;

    EtcdMember(long id, String name, String peerUrl, boolean learner) {
        this.id = id;
        this.name = name;
        this.peerUrl = peerUrl;
        this.learner = learner;
    }
}

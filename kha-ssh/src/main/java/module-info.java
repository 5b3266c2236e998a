/** The SSH transport. */
module io.kha.ssh {
    requires static org.jspecify;
    requires transitive io.kha.core;
    requires com.hierynomus.sshj;
    requires com.hierynomus.asnone; // sshj needs it for ECDSA, but an automatic module cannot require it
    requires inet.ipaddr;
    requires org.bouncycastle.pkix;
    requires org.bouncycastle.provider;
    requires io.github.resilience4j.core;
    requires io.github.resilience4j.retry;
    requires org.slf4j;

    exports io.kha.ssh;
}

/**
 * The API of kha. Describe a cluster with {@link Cluster}, then plan, apply and verify it with {@link Kha}.
 *
 * <pre>{@code
 * var cluster = Cluster.of("prod", c -> c
 *         .kubernetes("1.36.2")
 *         .masters("10.0.0.11", "10.0.0.12", "10.0.0.13")
 *         .workers("10.0.0.21", "10.0.0.22")
 *         .endpoint(Endpoint.vip("10.0.0.10"))
 *         .network(Cni.flannel("10.244.0.0/16")));
 * try (var kha = Kha.over(SimulatedFleet.of(cluster))) {
 *     var plan = kha.plan(cluster);
 *     System.out.print(plan.summary());
 *     kha.apply(plan).orThrow();
 *     System.out.println(kha.verify(cluster).orThrow());
 * }
 * }</pre>
 *
 * <p>A {@link io.kha.testing.SimulatedFleet} has its hosts in memory. For real hosts, pass {@code Ssh.as("root").key("~/.ssh/id_ed25519")} from the
 * package {@code io.kha.ssh} instead. An apply refuses a plan with losses that the program has neither {@linkplain Plan#acceptingLosses accepted} nor asked for.
 *
 * <h2>The ten types that you need</h2>
 *
 * <ol>
 *   <li>{@link Cluster} is the immutable definition of the cluster that you want.
 *   <li>{@link Host} is one of its Linux machines, with a name and an address.
 *   <li>{@link Endpoint} is the address at which nodes and users reach the Kubernetes API.
 *   <li>{@link Cni} is the pod network.
 *   <li>{@link Definition} reads and writes a {@code Cluster} as YAML or JSON.
 *   <li>{@link Kha} connects to the hosts, and has a method for each operation.
 *   <li>{@link Plan} lists the changes that an apply will make. Planning changes no host.
 *   <li>{@link Outcome} says whether a plan was applied, failed or was cancelled.
 *   <li>{@link Report} has the problems that {@link Kha#verify Kha.verify} finds in a running cluster.
 *   <li>{@link KhaException} is thrown when a call cannot start or has no result. A step that fails is returned in the {@code Outcome} instead.
 * </ol>
 *
 * <h2>Defining a cluster</h2>
 *
 * <p>Each part of a definition is an immutable {@link Setting}.
 *
 * <dl>
 *   <dt>Hosts and nodes
 *   <dd>{@link Hosts}, {@link SshLogin}, {@link OperatingSystem}, {@link ConfigFile}, {@link Pool}, {@link Taint},
 *       {@link NodeSettings}
 *   <dt>The endpoint
 *   <dd>{@link Vip}, {@link NodeProxy}, {@link ExistingEndpoint}, {@link Nginx}
 *   <dt>Networks
 *   <dd>{@link Dns}, {@link DualStack}, {@link ServiceProxy}
 *   <dt>Kubernetes and etcd
 *   <dd>{@link Version}, {@link Kubeadm}, {@link Binaries}, {@link CloudProvider}, {@link Etcd}, {@link ExistingEtcd}
 *   <dt>Containers and their images
 *   <dd>{@link ContainerRuntime}, {@link ContainerdSettings}, {@link Images}, {@link RegistryLogin}
 *   <dt>Downloads, packages and air-gapped sites
 *   <dd>{@link Downloads}, {@link Programs}, {@link AptPrograms}, {@link HttpProxy}, {@link Bundle}, {@link DownloadReport}, {@link FileCache}
 *   <dt>Security
 *   <dd>{@link Pki}, {@link Authority}, {@link Oidc}, {@link Hardening}, {@link Secret}
 *   <dt>Add-ons
 *   <dd>{@link Addons}, {@link Addon}, {@link Chart}, {@link Manifests}
 *   <dt>Reading layered files, untrusted definitions and Ansible's inventories
 *   <dd>{@link DefinitionFiles}, {@link DefinitionReader}, {@link Inventory}
 * </dl>
 *
 * <h2>Planning and applying</h2>
 *
 * <dl>
 *   <dt>Reviewing a plan
 *   <dd>{@link Highlight}, {@link PlannedStep}, {@link PlannedOp}, {@link Loss}
 *   <dt>Following an apply
 *   <dd>{@link Run}, {@link Progress}, {@link Event}, {@link RunEvent}, {@link Timeline}
 *   <dt>Stopping an apply, or doing without a host
 *   <dd>{@link Cancellation}, {@link MaintenanceWindow}, {@link Absent}
 *   <dt>Taking nodes out of service for an upgrade
 *   <dd>{@link Maintenance}, {@link Gate}
 * </dl>
 *
 * <h2>Operating a running cluster</h2>
 *
 * <dl>
 *   <dt>Status and monitoring
 *   <dd>{@link ClusterStatus}, {@link Health}, {@link HostStatus}, {@link EtcdMemberStatus}, {@link Leader}, {@link UnfinishedWork},
 *       {@link Metrics}
 *   <dt>Access and certificates
 *   <dd>{@link Access}, {@link JoinCommand}, {@link CertificateStatus}, {@link Rotation}
 *   <dt>Backups and history
 *   <dd>{@link Backup}, {@link KeptSnapshot}, {@link SnapshotTimer}, {@link Rehearsal}, {@link Revision}
 *   <dt>Failover drills
 *   <dd>{@link Drill}, {@link DrillReport}, {@link DrillAct}, {@link Failover}
 * </dl>
 *
 * <h2>Handling errors and results</h2>
 *
 * <dl>
 *   <dt>What is wrong with a definition, a plan, a step or a running cluster, and what to do about it
 *   <dd>{@link Diagnostic}, {@link ErrorCode}, {@link Fix}
 *   <dt>An archive for support
 *   <dd>{@link Diagnosis}
 *   <dt>Exceptions
 *   <dd>{@link InvalidClusterException}, {@link RunFailedException}, {@link DownloadFailedException}, {@link InterruptedRunException}
 *   <dt>Text for people, and JSON for programs
 *   <dd>{@link Messages}, {@link Wording}, {@link JsonDocument}
 * </dl>
 */
@NullMarked
package io.kha;

import org.jspecify.annotations.NullMarked;

/**
 * Builds and keeps highly available Kubernetes clusters over SSH.
 *
 * <ol>
 *   <li>Define a {@link Cluster} with {@link Cluster#of Cluster.of}, or read it from YAML with {@link Definition}.
 *   <li>Connect to its hosts with {@link Kha#over Kha.over}. {@link Kha} has a method for each operation.
 *   <li>Get a {@link Plan}, which changes nothing. Review it, apply it, and check the {@link Outcome}.
 * </ol>
 *
 * <pre>{@code
 * var cluster = Cluster.of("prod", c -> c
 *         .kubernetes("1.37.4")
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
 * <p>A {@link io.kha.testing.SimulatedFleet} has its hosts in memory. For real hosts, pass {@code Ssh.as("root").key("~/.ssh/id_ed25519")} from
 * {@code io.kha.ssh}.
 *
 * <h2>Defining a cluster</h2>
 *
 * <p>Each part of a definition is an immutable {@link Setting}.
 *
 * <dl>
 *   <dt>Hosts and nodes
 *   <dd>{@link Host}, {@link Hosts}, {@link Pool}, {@link Taint}, {@link NodeSettings}, {@link SshLogin}, {@link OperatingSystem},
 *       {@link ConfigFile}
 *   <dt>The endpoint and the networks
 *   <dd>{@link Endpoint}, {@link Vip}, {@link NodeProxy}, {@link ExistingEndpoint}, {@link Nginx}, {@link Cni}, {@link Dns},
 *       {@link DualStack}, {@link ServiceProxy}
 *   <dt>Kubernetes and etcd
 *   <dd>{@link Version}, {@link Kubeadm}, {@link Binaries}, {@link CloudProvider}, {@link Etcd}, {@link ExistingEtcd}, {@link Maintenance},
 *       {@link Gate}
 *   <dt>Binaries, images and air-gapped sites
 *   <dd>{@link Downloads}, {@link Programs}, {@link AptPrograms}, {@link HttpProxy}, {@link Bundle}, {@link DownloadReport},
 *       {@link FileCache}, {@link ContainerRuntime}, {@link ContainerdSettings}, {@link Images}, {@link RegistryLogin}
 *   <dt>Security
 *   <dd>{@link Pki}, {@link Authority}, {@link Oidc}, {@link Hardening}, {@link Secret}
 *   <dt>Add-ons
 *   <dd>{@link Addons}, {@link Addon}, {@link Chart}, {@link Manifests}
 *   <dt>Layered files, untrusted definitions and Ansible's inventories
 *   <dd>{@link DefinitionFiles}, {@link DefinitionReader}, {@link Inventory}
 * </dl>
 *
 * <h2>Operating it</h2>
 *
 * <dl>
 *   <dt>Reviewing a plan
 *   <dd>{@link Highlight}, {@link PlannedStep}, {@link PlannedOp}, {@link Loss}
 *   <dt>Following and stopping an apply
 *   <dd>{@link Run}, {@link Progress}, {@link Event}, {@link RunEvent}, {@link Timeline}, {@link Cancellation}, {@link MaintenanceWindow},
 *       {@link Absent}
 *   <dt>Status and monitoring
 *   <dd>{@link Report}, {@link ClusterStatus}, {@link Health}, {@link HostStatus}, {@link EtcdMemberStatus}, {@link Leader},
 *       {@link UnfinishedWork}, {@link Metrics}, {@link Diagnosis}
 *   <dt>Access and certificates
 *   <dd>{@link Access}, {@link JoinCommand}, {@link CertificateStatus}, {@link Rotation}
 *   <dt>Backups and history
 *   <dd>{@link Backup}, {@link KeptSnapshot}, {@link SnapshotTimer}, {@link Rehearsal}, {@link Revision}
 *   <dt>Failover drills
 *   <dd>{@link Drill}, {@link DrillReport}, {@link DrillAct}, {@link Failover}
 *   <dt>Problems and their remedies
 *   <dd>{@link Diagnostic}, {@link ErrorCode}, {@link Fix}, {@link KhaException}, {@link InvalidClusterException},
 *       {@link RunFailedException}, {@link DownloadFailedException}, {@link InterruptedRunException}
 *   <dt>Text for people, and JSON for programs
 *   <dd>{@link Messages}, {@link Wording}, {@link JsonDocument}
 * </dl>
 */
@NullMarked
package io.kha;

import org.jspecify.annotations.NullMarked;

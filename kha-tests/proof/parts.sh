# shellcheck shell=bash disable=SC2034,SC2154 # bin/proof sets root, and uses the lists
# The parts of bin/proof. Their commands are in commands.sh.

last_release=a34943b50

# What has to pass before a release: at most three hours, and no file that the lab cannot fetch. Parts that share a cluster are neighbors.
release_check=(
  stacked-upgrades stacked-care stacked-changes
  second-failure expired-stacked last-member-stacked full-etcd power-cuts-member
  adoption released-last
  main-job life-external binaries kubespray
)

flannel="flannel-0.28.11/flanneld,flannel-0.28.11/flannel,kube-router-2.12.1/kube-router"
defaults=$flannel,containerd-2.3.9/containerd,runc-1.5.4/runc,cni-1.9.1/bridge,coredns-1.14.6/coredns,etcd-3.6.8/etcd,etcd-3.7.0/etcd

# Calls its argument for each part with NAME MINUTES WHAT COMMAND..
each_part() {
  "$1" life 19 "a cluster's life in the layout of kha init, with a reboot, by the same steps as on simulated hosts" life LifeTest
  "$1" life-external 14 "a life with an external etcd, a VIP and the hosts' own containerd" life ExternalLifeTest
  "$1" life-debian13 20 "that life on hosts with Debian 13 and its containerd" life ExternalLifeTest debian13
  "$1" life-redhat 20 "that life on hosts of the RHEL family" life RhelLifeTest redhat
  "$1" estimates 9 "new workers, an upgrade and a changed flag each take within a third of their estimate" life EstimatesTest

  "$1" stacked-upgrades 28 "three stacked masters: an interrupted build, joins, another containerd, two minor versions, and back by a patch release" shared three fresh three_masters ThreeMastersTest#anInterruptedBuildIsFinished+aWorkerIsAdded_andJoinsAgainByThePrintedCommand+containerdIsReplacedUnderTheControlPlane+twoMinorVersionsPass_whileAWorkerIsOutForRepair+itGoesBackByAPatchRelease
  "$1" stacked-care 19 "that cluster is restored, diagnosed, updated, verified with pods, drilled and renewed, and loses power" shared three three_masters ThreeMastersTest#aRestoreIsUndone+itIsDiagnosedAndAdopted+hostsAreUpdatedThroughGates_inTwoWindows+itIsVerifiedWithPods_andItsBackupIsRehearsed+theDrillPasses+certificatesNearTheirEndAreRenewed+itComesBackAfterAPowerCutOfAllHosts
  "$1" stacked-changes 30 "it gets another endpoint, new keys for Secrets and CAs, and a flag; hosts leave and join; it is reset, and restored onto other hosts" shared three three_masters ThreeMastersTest#theEndpointMovesToProxies_andSecretsGetAnotherKey+allKeysAreRotated+aFlagChanges_andAWorkerLeaves+twoMastersLeave_andJoinAgain+itIsReset_andRestoredOntoOtherHosts

  "$1" main-job 4 "a bring-up, sudo, a writer that is put out, wrong keys and full disks" shared external fresh hosts newest BringUpTest ErrorsTest SudoTest TakeOverTest
  "$1" broken 8 "clusters broken by hand, and changes of the endpoint" shared external hosts newest BrokenClusterTest LostRoutesTest KubeProxyTest RollingEndpointTest
  "$1" drill 17 "the drill, whole and killed" shared external hosts newest DrilledClusterTest
  "$1" interrupted 22 "a controller that is killed; power cuts and pulled cables, also during an apply" hosts newest KilledControllerTest PowerCutTest InterruptedTest
  "$1" own-kernel 22 "a worker with its own kernel joins, loses power, is upgraded, reaches Services in each mode of kube-proxy, is reset, and joins with SELinux" with_command upgrades 1.33.4 1.34.3 OwnKernelTest MASTERS=1 VMS=worker-1
  "$1" own-kernel-master 25 "the file of kha init on a master and a worker with cgroup v2, AppArmor and swap: built and rebooted" with_command newest_upgrade OwnKernelMasterTest#isBuilt+hasNothingToDoAfterAReboot MASTERS=1 VMS=master-1,worker-1
  "$1" own-kernel-upgrade 43 "these two are built and upgraded" with_command newest_upgrade OwnKernelMasterTest#isBuilt+isUpgraded MASTERS=1 VMS=master-1,worker-1
  "$1" power-cuts 20 "7 power cuts that lose writes, in a bring-up, a join, an upgrade, a rotation and a restore" upgrades 1.33.4 1.34.3 LostWritesTest MASTERS=1
  "$1" power-cuts-stacked 43 "14 with kubeadm's own etcd, packages and pulled images" upgrades 1.33.4 1.34.3 LostWritesTest MASTERS=1 ROUNDS=2 LAYOUT=stacked
  "$1" power-cuts-3 35 "7 with three masters" upgrades 1.33.4 1.34.3 LostWritesTest WORKERS=0
  "$1" power-cuts-builds 33 "14 in bring-ups and joins of three masters, with kubeadm's own etcd" upgrades 1.33.4 1.34.3 LostWritesTest LAYOUT=stacked WORKERS=0 ROUNDS=0 BUILDS=7
  "$1" power-cuts-member 4 "2 more, of which one comes while kubeadm adds a member to its etcd" upgrades 1.33.4 1.34.3 LostWritesTest LAYOUT=stacked WORKERS=0 ROUNDS=0 BUILDS=1 STEP=kubeadm/join-stacked
  "$1" writers 33 "writers that stand still or die" hosts newest StoppedWriterTest DeadWriterTest
  "$1" drill-binaries 13 "the drill from binaries" hosts LAYOUT=binaries newest DrilledClusterTest
  "$1" check 4 "the check of hosts names a closed UDP port, missing VRRP and a small MTU" hosts newest HostCheckTest
  "$1" deep-verify 5 "the deep verify of a hardened cluster, whole and broken" hosts MASTERS=1 WORKERS=2 newest DeepVerifyTest
  "$1" secrets 4 "no secret is seen during a bring-up" audited hosts newest SecretsTest
  "$1" first-program 3 "the example FirstProgram, with flannel" with flanneld,flannel hosts newest FirstProgramTest
  "$1" tutorial 21 "docs/tutorial.md as it is written, from a local site and registry" with "$flannel" with_command upgrades 1.33.4 1.34.3 TutorialTest WORKERS=2
  "$1" init 40 "the file of kha init with the default versions: upgraded with its etcd under requests, power cut, two masters lost, rolled back" with "$defaults" with_command upgrades 1.36.4 1.37.3 InitOnHostsTest
  "$1" crictl 3 "Kubernetes 1.30, whose images are pulled by a real crictl" with crictl with_command hosts MASTERS=1 WORKERS=1 1.30.3 DownloadsOnHostsTest
  "$1" downloads-redhat 3 "one command builds hosts of the RHEL family from downloads" with_command hosts FAMILY=redhat MASTERS=1 WORKERS=1 1.34.3 DownloadsOnHostsTest
  "$1" bundle 7 "built from a bundle and upgraded from another, with site and registry off" with_helm 4 with_command upgrades 1.33.4 1.34.3 BundleOnHostsTest MASTERS=1 WORKERS=1
  "$1" packages 2 "Kubernetes from an apt repository" hosts newest PackagesTest
  "$1" rollout 7 "an application is replaced under load" hosts newest RolloutTest
  "$1" joined-host 3 "mirrors, and a worker that joins by the printed command" with flanneld,flannel hosts newest JoinedHostTest
  "$1" names 2 "hosts by DNS name with logins of their own, and a worker whose address changes" hosts MASTERS=1 WORKERS=1 newest NamesTest
  "$1" ssh-logins 3 "the command takes its logins from the file: other addresses for SSH, sudo and a jump host" with_command hosts MASTERS=1 WORKERS=1 newest LoginsInTheFileTest
  "$1" openssh 7 "built and upgraded through OpenSSH's client, with sudo and no forwarding; the transport kit on its nodes" upgrades 1.33.4 1.34.3 OpenSshOnHostsTest MASTERS=1 WORKERS=1
  "$1" company-network 12 "built and upgraded by the command through a bastion with a second factor and an inspecting proxy; the link drops for 90 s" with_command upgrades 1.33.4 1.34.3 CompanyNetworkTest MASTERS=1 WORKERS=1
  "$1" handover 3 "hosts hand files on: the controller's bytes, a blocked host, and nothing listens afterwards" hosts newest HandoverOnHostsTest
  "$1" flannel 11 "a real flannel: the deep verify passes, also after an upgrade and a reboot" with_agent flannel images.tar upgrades 1.33.4 1.34.3 RealNetworksTest#flannel MASTERS=1 WORKERS=1
  "$1" kube-router 12 "the same with kube-router, which enforces a NetworkPolicy; a reset leaves nothing of it" with_agent kube-router images.tar,kubeadm-kuberouter.yaml upgrades 1.33.4 1.34.3 RealNetworksTest#kubeRouter MASTERS=1 WORKERS=1
  "$1" calico 33 "real Calico enforces a NetworkPolicy through upgrades, a reboot and a restore; then flannel, and Calico's manifest" with "$flannel" with_agent calico images,calico-vxlan.yaml,tigera-operator-v3.31.7.tgz,tigera-operator-v3.32.1.tgz,crd.projectcalico.org.v1-v3.32.1.tgz with_helm 4 upgrades 1.33.4 1.34.3 CalicoTest MASTERS=1 WORKERS=1
  "$1" cilium 25 "real Cilium beside kube-proxy: a NetworkPolicy through upgrades and a new worker; a reset leaves nothing of it" real_cilium besideKubeProxy MASTERS=1 WORKERS=2
  "$1" cilium-replacement 25 "the same in place of kube-proxy" real_cilium inPlaceOfKubeProxy MASTERS=1 WORKERS=2
  "$1" cilium-power-cut 15 "with three masters and no kube-proxy, pods start and reach Services while the first master is off" real_cilium theFirstMasterLosesPower WORKERS=1
  "$1" two-cards 2 "hosts with two network cards" with flanneld,flannel hosts newest TwoCardsTest
  "$1" ipv6 3 "IPv6 alone: pods and a Service answer, and the VIP moves" hosts IP=6 newest IpFamiliesTest
  "$1" dual-stack 3 "the same with IPv4 and IPv6, and kubeadm's own etcd" hosts IP=4,6 LAYOUT=stacked newest IpFamiliesTest
  "$1" dual-stack-binaries 3 "the same with IPv6 first, from binaries" hosts IP=6,4 LAYOUT=binaries newest IpFamiliesTest
  "$1" conformance 35 "Kubernetes' conformance tests against a cluster of kubeadm; needs files that the lab's README names" conformance external
  "$1" conformance-binaries 40 "the same from binaries" conformance binaries
  "$1" rust 3 "hosts whose coreutils and sudo are written in Rust" hosts newest RustProgramsTest
  "$1" redhat 12 "hosts of the RHEL family" hosts FAMILY=redhat newest RhelHostsTest

  "$1" proxy 4 "behind a proxy, with passwords" hosts newest BehindProxyTest
  "$1" proxy-docker 13 "the same with Docker" hosts 1.23.6 BehindProxyTest
  "$1" proxy-redhat 7 "the same with dnf" hosts FAMILY=redhat newest BehindProxyTest
  "$1" proxy-binaries 5 "the same from binaries, with containerd 1" hosts LAYOUT=binaries 1.24.3 BehindProxyTest

  "$1" fresh-debian 16 "sudo bin/quickstart and bin/test in a user's clone on a bare Debian 13" other_machine fresh-debian
  "$1" cgroup-v2 15 "the lab in a virtual machine with cgroup v2, AppArmor, swap and Docker, which it leaves as it was" other_machine cgroup-v2
  "$1" unfit-machines 2 "where real hosts cannot run, the quickstart says why and simulates them" other_machine unfit
  "$1" quickstart-1.20 14 "the quickstart with Kubernetes 1.20, and a power cut of what it made" quickstart 1.20.2 PowerCutTest
  "$1" kubeadm-1.7 5 "Kubernetes 1.7 by kubeadm, with a power cut" with flanneld,flannel hosts 1.7.0 OldKubernetesTest
  "$1" binaries-1.7 9 "Kubernetes 1.7 from binaries" with flanneld hosts 1.7.0 FromBinariesTest
  "$1" layout-2015 3 "Kubernetes 1.7 in the layout of 2015" with flanneld hosts 1.7.0 Layout2015Test
  "$1" binaries 8 "from binaries: interruptions, flags, an outside authority" hosts newest FromBinariesTest

  "$1" upgrades 20 "two upgrades, under load and interrupted" upgrades 1.32.3 '1.33.4 1.34.3' UpgradeTest WORKERS=2
  "$1" upgrades-binaries 10 "the same from binaries" upgrades 1.32.3 '1.33.4 1.34.3' UpgradeTest WORKERS=2 LAYOUT=binaries
  "$1" stages 21 "two minor versions by one changed line, with a pool that is held and released" with_command upgrades 1.32.3 '1.33.4 1.34.3' StagesOnHostsTest WORKERS=2
  "$1" stages-binaries 6 "the same from binaries" with_command upgrades 1.32.3 '1.33.4 1.34.3' StagesOnHostsTest MASTERS=1 WORKERS=2 LAYOUT=binaries
  "$1" causes 9 "a full disk, a flag, an image, a file and a cgroup driver: the failure and the archive name each" upgrades 1.33.4 1.34.3 CausesTest MASTERS=1 WORKERS=0
  "$1" users-addons 5 "an upgrade keeps the user's add-ons, and asks the new kubelet" upgrades 1.33.4 1.34.3 UsersAddonsTest MASTERS=1 WORKERS=1
  "$1" manifests 6 "a folder of manifests comes, changes and goes; an upgrade keeps the settings of the DNS and spreads its pods" upgrades 1.33.4 1.34.3 ManifestsAndDnsTest MASTERS=1 WORKERS=1
  "$1" cloud 9 "a cloud provider without and with its controller; no kube-proxy, through settings and an upgrade" upgrades 1.33.4 1.34.3 CloudTest MASTERS=1 WORKERS=1
  "$1" charts 5 "a public chart with Helm 3 and 4: killed, changed, removed; no secret shows" with_helm 3,4 with_chart hosts MASTERS=1 WORKERS=1 newest ChartsOnHostsTest
  "$1" chart-cases 5 "small charts with hooks, CRDs, random keys and finalizers: repaired, upgraded and dropped together" with_helm 4 hosts MASTERS=1 WORKERS=0 newest ChartCasesTest
  "$1" popular-addons 15 "18 widely used add-ons are installed, upgraded and removed at once; needs files that the lab's README names" with_addons with_helm 4 with_command hosts MASTERS=1 WORKERS=0 newest PopularAddonsTest
  "$1" addons 14 "failed revisions, late webhooks, newer CRDs, objects of kubectl, and changes by hand" with_helm 3,4 hosts MASTERS=1 WORKERS=1 newest AddonsOnHostsTest
  "$1" addon-walks 11 "seeded changes, failures and reverts end in the objects of a first installation" with_helm 3,4 hosts MASTERS=1 WORKERS=1 newest AddonWalkTest
  "$1" platform 11 "the cluster for applications is built hardened, and upgraded; needs files that the lab's README names" with_platform with_helm 4 upgrades 1.33.4 1.34.3 PlatformTest#itServesAPage_andKeepsItsVolumeThroughAnUpgrade MASTERS=1 WORKERS=1
  "$1" platform-plain 5 "the same cluster is built without hardening" with_platform with_helm 4 hosts MASTERS=1 WORKERS=1 newest PlatformTest#itServesAPage_withoutHardening
  "$1" logins 9 "logins by OIDC, files and patches through a change, an upgrade and the join of a master" upgrades 1.33.4 1.34.3 LoginsTest MASTERS=2 WORKERS=0
  "$1" kubelet-serving 8 "kubelets get serving certificates while they run, and keep them through a rotation" hosts MASTERS=1 WORKERS=1 newest SignedKubeletsTest
  "$1" drains 7 "an upgrade stops at a webhook that is down; nodes lose their role or address" upgrades 1.33.4 1.34.3 DrainedNodesTest MASTERS=1 WORKERS=2
  "$1" repair 7 "a worker is out for repair through an upgrade, and comes back at the new version" upgrades 1.33.4 1.34.3 RepairedHostTest MASTERS=1 WORKERS=2
  "$1" forecast 4 "the drains of a host update do as the plan has forecast" hosts MASTERS=1 WORKERS=2 newest ForecastOnHostsTest
  "$1" gates 6 "an update stops at a Job, a command and a DaemonSet, and is killed in a gate" hosts MASTERS=1 WORKERS=2 newest GatedNodesTest
  "$1" masters-with-pods 10 "three masters without a worker run an application through an upgrade" upgrades 1.33.4 1.34.3 MastersWithPodsTest WORKERS=0
  "$1" pools 6 "pools of nodes through changes, an upgrade and a reset" upgrades 1.33.4 1.34.3 PooledNodesTest MASTERS=1 WORKERS=2
  "$1" workload-hosts 11 "packages, modules and kernel settings for a pool, containerd's settings, and a static CPU policy" hosts MASTERS=1 WORKERS=2 newest WorkloadHostsTest
  "$1" hardening 7 "a running cluster is hardened under load; the CIS benchmark itself only with KHA_LAB_BENCHMARK" hosts 1.34.3 HardeningTest
  "$1" hardening-upgrade 11 "a hardened cluster is built, and upgraded under load" upgrades 1.33.4 1.34.3 HardeningTest
  "$1" hardening-stacked 12 "a master with kubeadm's own etcd is hardened, restored and upgraded" upgrades 1.33.4 1.34.3 HardeningTest MASTERS=1 WORKERS=0 LAYOUT=stacked
  "$1" hardening-binaries 4 "a master from binaries is hardened and restored" hosts MASTERS=1 WORKERS=0 LAYOUT=binaries newest HardeningTest
  "$1" adoption 17 "a cluster that was made by hand is adopted and kept" upgrades 1.33.4 1.34.3 AdoptionTest
  "$1" one-to-three 24 "one master with years of edits gets two more and a VIP by one apply; it loses power and is replaced; an upgrade" with_older 1.32.3 with_command upgrades 1.33.4 1.34.3 OneMasterToThreeTest MASTERS=4 WORKERS=1
  "$1" kube-vip 10 "three masters with a real kube-vip are adopted and rebooted; its holder loses power and is replaced" with kube-vip with_command hosts MASTERS=4 WORKERS=0 1.34.3 KubeVipTest
  "$1" keepalived 10 "the same with Debian's keepalived and HAProxy" with_command hosts MASTERS=4 WORKERS=0 1.34.3 KeepalivedTest
  "$1" endpoint-moves 7 "from node proxies to a VIP and back, without a failed request" hosts MASTERS=2 WORKERS=1 1.34.3 ProxiesToVipTest
  "$1" kubespray 9 "a cluster in kubespray's layout is adopted and handed over; a new one on its etcd" hosts MASTERS=2 WORKERS=1 newest KubesprayTest
  "$1" real-kubespray 16 "a cluster that kubespray 2.30.0 built is adopted, gets a worker and is upgraded" built_by kubespray kubespray/cluster.yml peers/ansible/bin/ansible-playbook
  "$1" real-kubekey 13 "the same with KubeKey 4.0.6" built_by kubekey peers/kk peers/helm
  "$1" docker-left 11 "from Docker to containerd" hosts 1.20.2 DockerLeftTest
  "$1" members 25 "masters that come, leave and die" hosts MASTERS=5 newest MembersTest
  "$1" members-binaries 20 "the same from binaries" hosts MASTERS=5 LAYOUT=binaries newest MembersTest
  "$1" node-proxies 9 "a proxy on every node: a master loses power and is replaced" hosts WORKERS=2 newest NodeProxiesTest
  "$1" second-failure 14 "a master dies in an upgrade, a drain blocks, and a restore rolls the upgrade back" upgrades 1.33.4 1.34.3 SecondFailureTest#isBuiltAndBackedUp+aMasterDiesInItsUpgrade+itIsReplacedWithoutAFailedRequest+aWorkerJoinsBesideABlockedDrain_andAHoldCallsThatOff+aRestoreRollsTheUpgradeBack_thoughKhaIsKilled MASTERS=4 WORKERS=2
  "$1" rotation-stacked 32 "three stacked masters get a patch release under requests; then one dies in a rotation" upgrades 1.34.0 1.34.3 SecondFailureTest#isBuiltAndBackedUp+theMastersAreUpgradedWithoutAFailedRequest+aMasterDiesBetweenTwoStagesOfARotation+itIsReplacedWithinTheRotation+theRotationEndsAsTheStatusAdvises MASTERS=4 WORKERS=1
  "$1" long-lived 45 "ten stages of one stacked cluster with a real cert-manager; needs files that the lab's README names" with_cert_manager with "containerd-2.3.4/containerd,$flannel" with_helm 4 upgrades 1.32.3 '1.33.4 1.34.3 1.34.0' LongLivedTest MASTERS=1 WORKERS=2
  "$1" on-call 12 "six incidents: verify begins with the risk, the cause and the next command" hosts WORKERS=1 newest OnCallTest
  "$1" damaged-hosts 10 "stale certificates, a stalled disk, a read-only directory and a wrong login: cause, tolerance and remedy" hosts WORKERS=1 1.33.4 DamagedMastersTest
  "$1" verdict 20 "never DOWN through a build, an upgrade with a power cut and a reboot; no sudo, a new issuer, a second scheduler, a chart that crashes" shared verdict with_helm 4 upgrades 1.33.4 1.34.3 VerdictOnHostsTest WORKERS=0
  "$1" verdict-damage 10 "verify judges ten kinds of damage to that cluster, of which two are harmless" shared verdict upgrades 1.33.4 1.34.3 JudgedDamageTest WORKERS=0
  "$1" node-drift 12 "the files of a master and a worker are deleted and edited" hosts newest NodeDriftTest
  "$1" meddled-hosts 15 "edits by hand, needrestart, apt's lock, a firewall reload, a reverted disk and a dead mount" with_helm 4 upgrades 1.33.4 1.34.3 MeddledHostsTest MASTERS=1 WORKERS=1
  "$1" stacked-etcd 28 "a cluster with kubeadm's own etcd" hosts newest StackedEtcdTest
  "$1" settings 28 "settings of a running cluster are changed" hosts newest ChangedSettingsTest
  "$1" moved-images 5 "a running cluster gets another repository of images: a wrong one, then one that has them" hosts MASTERS=1 WORKERS=1 newest MovedImagesTest
  "$1" rotation 16 "all authorities are rotated under load" hosts newest RotationTest
  "$1" rotation-binaries 14 "the same from binaries" hosts LAYOUT=binaries newest RotationTest
  "$1" given-authorities 6 "a cluster is built with given authorities, and rotated to other given ones" hosts MASTERS=1 WORKERS=1 newest GivenAuthoritiesTest
  "$1" released-last 6 "a cluster of the last release in the layout of kha init: the next apply, and its backup is restored" released "$last_release" hosts newest LastReleaseTest
  "$1" safe-defaults 10 "the README's definition: Secrets are encrypted, a NetworkPolicy blocks; restored from the timer's snapshot, and onto fresh hosts" with "$flannel" with_command hosts WORKERS=1 newest SafeDefaultsTest#aNewClusterHasThem_andIsRestoredWithItsSecrets
  "$1" safe-defaults-released 12 "a cluster of the last release loses no request in its next apply, and gets those defaults by one edit" with "$flannel" with_command released "$last_release" hosts WORKERS=1 newest SafeDefaultsTest#aClusterOfTheLastReleaseGetsThemOnlyByAnEdit
  "$1" released 5 "a cluster and a backup of the release a77b103" released a77b103 hosts newest ReleasedClusterTest
  "$1" remembered 6 "a cluster of 6edc1b59 with a chart, manifests and a file begins its history, and gives its definition back" with_helm 4 released 6edc1b59 hosts newest RememberedClusterTest
  "$1" released-first 4 "a cluster of 09404af takes its first apply under load" released 09404af hosts newest FirstReleaseTest

  "$1" restore 11 "a backup of 1 GiB, restored in place and onto other hosts" hosts WORKERS=3 newest RestoreTest
  "$1" rehearsal 6 "good and bad backups go through an S3 server and are rehearsed; a snapshot in the other layouts" with_s3 with_command hosts MASTERS=1 WORKERS=0 newest RehearsedBackupTest
  "$1" undone-restore 5 "a restore is given up, completed and undone" hosts MASTERS=1 newest UndoneRestoreTest
  "$1" last-member 14 "two of three masters are lost, without a backup" hosts newest LastMemberTest
  "$1" expired-stacked 5 "all certificates have expired, with kubeadm's own etcd" shared stacked hosts LAYOUT=stacked newest ExpiredTest
  "$1" last-member-stacked 7 "two of those three masters are lost, without a backup" shared stacked hosts LAYOUT=stacked newest LastMemberTest
  "$1" last-member-etcd37 8 "that recovery with an external etcd 3.7" with_etcd hosts ETCD_MINOR=3.7 WORKERS=0 newest 'LastMemberTest#theClusterIsWholeAgainWithTheLastConfirmedWrite'
  "$1" missing-disk 8 "all masters boot without etcd's disk" hosts newest MissingDiskTest
  "$1" missing-disk-stacked 7 "the same with kubeadm's own etcd" hosts LAYOUT=stacked newest MissingDiskTest
  "$1" missing-disk-docker 11 "the same with Docker" hosts 1.23.6 MissingDiskTest
  "$1" expired 4 "all certificates have expired" hosts LAYOUT=external newest ExpiredTest
  "$1" expired-binaries 5 "the same from binaries" hosts LAYOUT=binaries newest ExpiredTest
  "$1" full-etcd 8 "etcd reaches its quota" hosts newest FullEtcdTest
  "$1" timed-snapshots 6 "a restore from a timer's snapshot, and fragmented members, with an external and a stacked etcd" hosts WORKERS=0 newest TimedSnapshotsTest
  "$1" etcd-releases 6 "an external etcd goes from 3.5 to 3.6 and 3.7, becomes full and is restored" with_etcd hosts newest EtcdReleasesTest
  "$1" etcd-survivor 6 "backups from a dead member's WAL, and restores, with etcd 3.5, 3.6 and 3.7" with_etcd each_etcd SurvivorRunTest,SnapshotRunTest,RestoreScriptsTest
  "$1" named-losses 3 "the plan of a reset names pods and volumes" hosts newest NamedLossesTest
  "$1" mistakes 16 "a dropped chart, a deleted worker, a label's typo and another key lose nothing that the plan does not name" with_helm 4 hosts WORKERS=2 newest MistakesOnHostsTest
  "$1" reset-mounts 2 "a reset of a host with mounts and links" hosts newest ResetMountsTest
  "$1" cilium-charts 14 "Cilium's real charts with stand-ins: installed, upgraded, a changed setting, and the VIP moves" with_helm 3,4 with_networks hosts MASTERS=1 WORKERS=1 newest 'NamedNetworksTest#cilium_behindAVip_withoutKubeProxy+cilium_behindProxies_withKubeProxy+cilium_behindProxies_withoutKubeProxy'
  "$1" calico-charts 16 "Calico's the same, hardened, and under another name" with_helm 3,4 with_networks hosts MASTERS=1 WORKERS=1 newest 'NamedNetworksTest#calico_behindAVip_withoutKubeProxy+calico_behindProxies_hardened'
  "$1" reset-networks 4 "resets with a plugin that needs the API, and with leftovers of the known networks" hosts MASTERS=1 WORKERS=1 newest ResetOfNetworksTest

  "$1" release 8 "two builds give the same jars; a signed, numbered release has its number everywhere, and a Maven project builds a simulated cluster with it" "$root/bin/release-tests"
  "$1" workflow 1 "actionlint accepts the GitHub workflows, and the one in docs/guides/operate/ci.md" workflow
  "$1" installed 12 "the archive and the package on a host without Java: the tutorial on simulated hosts, and a real cluster" with_release hosts MASTERS=1 WORKERS=1 1.34.3 InstalledTest

  "$1" fleet 14 "kha inside Temporal, with 1,000 simulated clusters" "$root/bin/fleet" --clusters 1000
  "$1" fleet-server 2 "kha inside a real Temporal server, with 10 simulated clusters" temporal_server "$root/bin/fleet" --clusters 10
  "$1" fleet-lab 4 "kha inside Temporal, with a real cluster" real_fleet
  "$1" service 4 "the example service plans in one JVM, gets SIGTERM during a drain in another, and finishes in a third" with_service hosts MASTERS=1 WORKERS=1 newest ServiceOnHostsTest

  "$1" long-scenarios 40 "simulated: all the long scenarios, of which bin/test --all runs a quarter" simulated '*Test' -Dgroups=long
  "$1" seeds 25 "simulated: 10,000 schedules of faults" simulated SeedsTest -Dkha.seeds=10000
  "$1" races 9 "simulated: 5,000 races of controllers" simulated RacesTest -Dkha.races=5000
  "$1" walks 9 "simulated: 200 walks of two clusters on shared hosts" simulated WalkTest -Dkha.walks=200
  "$1" mistake-walks 40 "simulated: 1,000 walks of mistakes in a definition, and five protections that are taken out" simulated MistakeWalkTest -Dkha.mistakes=1000 -Dkha.unaimed=true
  "$1" crossing 15 "simulated: each operation is stopped, meets each second event, and ends by the printed remedies" simulated CrossingTest -Dkha.crossing=all
  "$1" adoption-seeds 10 "simulated: 100 clusters of kubeadm with random edits are adopted, grown, upgraded, renewed and restored" simulated AdoptionSeedsTest -Dkha.adoption.first=-4 -Dkha.adoptions=100
  "$1" removed-fixes 3 "simulated: five fixes are taken out, one at a time, and the crossing finds each" "$root/kha-tests/src/test/removed-fixes"
  "$1" drift-simulated 3 "simulated: each file of a node is edited or deleted before each operation that writes files" simulated DriftCrossingTest -Dkha.stride=1
  "$1" flag-sweep 12 "simulated: each flag of the components and each kubelet field is set by hand on one host, and the first remedy is followed" sweep FlagSweepTest
  "$1" seeds-dual-stack 5 "simulated: 1,000 schedules of faults and 30 walks with IPv4 and IPv6" simulated SeedsTest,WalkTest -Dkha.seed.first=46000000 -Dkha.seeds=1000 -Dkha.walk.first=46000000 -Dkha.walks=30
  "$1" seeds-pools 4 "simulated: 1,000 schedules of faults and 30 walks with pools" simulated SeedsTest,WalkTest -Dkha.seed.first=47000000 -Dkha.seeds=1000 -Dkha.walk.first=47000000 -Dkha.walks=30
  "$1" seeds-proxies 6 "simulated: 1,000 schedules of faults and 30 walks with a proxy on every node" simulated SeedsTest,WalkTest -Dkha.seed.first=-1000 -Dkha.seeds=1000 -Dkha.walk.first=-30 -Dkha.walks=30
  "$1" inventories 1 "kha reads inventories as Ansible does" with_ansible AnsibleAgreesTest
  "$1" opentofu 1 "OpenTofu prints the outputs that the example of environments has recorded" opentofu
  "$1" half-done-simulated 4 "simulated: an upgrade, a restore and a rotation that 80b5873d, bd489b69 and a34943b50 left half done are ended; their untouched clusters have no drift" half_done 80b5873d bd489b69 a34943b50
  "$1" quorum 5 "simulated: all states of etcd's members, in all orders" simulated QuorumGateTest -Dkha.orders.all=true
  "$1" sweep-damage 4 "simulated: each file of the control plane and each object of the system add-ons is damaged before a restart" sweep DamageSweepTest
  "$1" sweep-issuer 6 "simulated: changes of issuers, audiences and keys in each layout, with a failure at every operation" sweep IssuerChangeTest
  "$1" sweep-bring-up 7 "simulated: a crash at every point of a bring-up" sweep CrashTest,ApiCrashTest
  "$1" sweep-binaries 13 "simulated: the same from binaries, also in an upgrade, a renewal, a rotation and the layout of 2015" sweep BinariesTest
  "$1" sweep-changes 19 "simulated: a failure at every operation of restores, renewals, changed settings and files, rotations, adoptions and charts" sweep BackupTest,UndoRestoreTest,ExpiredCertificatesTest,ChangedClusterTest,EncryptedByDefaultTest,EndpointMovesTest,AdoptedClusterTest,ExistingEtcdTest,ServingCertificatesTest,CloudAndServiceProxyTest,ArchitecturesTest,ChartsTest,DefinedFilesTest,HardenedClusterTest,SentContainerdTest
}

package io.kha.internal.model;

import io.kha.internal.nodes.NetworkAgents;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.PodTrouble;
import io.kha.internal.objects.Unmet;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the pods behind what a wait lacks, and says why they are not ready. An instance serves one look, and asks for each path once. */
public final class AwaitedPods {
    /** How many workloads or nodes are looked into; each costs up to two requests. */
    private static final int FEW = 5;

    private static final Pattern LIST = Pattern.compile("(?:.*/namespaces/([^/]+)|.*)/(\\w+)(?:\\?.*)?");
    private static final Pattern ADDITION = Pattern.compile(NetworkAgents.ADDITIONS);

    /**
     * The pods of one look.
     *
     * @param awaited those that are waited for and are not ready
     * @param nearby those that they may depend on
     * @param failedJobs the Jobs that have used up their tries
     */
    record Found(List<Doc> awaited, List<Doc> nearby, List<String> failedJobs) {
        Found(List<Doc> awaited, List<Doc> nearby) {
            this(awaited, nearby, List.of());
        }
    }

    private final UnaryOperator<String> get;
    private final Map<String, String> answers = new HashMap<>();

    /** @param get returns the API's answer to a GET of a path, or an empty text */
    public AwaitedPods(UnaryOperator<String> get) {
        this.get = path -> answers.computeIfAbsent(path, get);
    }

    /** For a check, which reads only the pods of a namespace, in one further round, and does without them if the API does not answer. */
    public static AwaitedPods in(Fleet fleet) {
        return new AwaitedPods(path -> {
            try {
                return path.endsWith("/pods")
                        ? fleet.advisory().seen(Fleet.API).api(path).body()
                        : "";
            } catch (UnknownRead unknown) {
                if (unknown.why() == UnknownRead.Why.UNASKED) {
                    throw unknown;
                }
                return "";
            }
        });
    }

    /** What to do about a workload that lacks pods. */
    public static Remedies remedy(Unmet workload) {
        var describe = Remedies.inspect(List.of(), "kubectl -n " + workload.namespace() + " describe pods");
        return workload.cause().isEmpty()
                ? Remedies.of("look for the cause with ", describe)
                : Remedies.manual("fix that cause").or("for more about it, run ", describe);
    }

    /** Adds the causes that pods and events give to the first few workloads. */
    public List<Unmet> explained(List<Unmet> unmet) {
        var few = workloads(unmet);
        return unmet.stream()
                .map(it -> few.contains(it) && it.cause().isEmpty() ? it.because(cause(it)) : it)
                .toList();
    }

    private static List<Unmet> workloads(List<Unmet> unmet) {
        return unmet.stream().filter(it -> !it.kind().isEmpty()).limit(FEW).toList();
    }

    private String cause(Unmet workload) {
        return worst(unready(workload))
                .map(pod -> said(pod) + (holdsUp(pod, workload) ? "; it is of the former revision, so delete it" : ""))
                // A StatefulSet has no condition that says why its pods cannot be created.
                .or(() -> list("/api/v1/namespaces/" + workload.namespace()
                                + "/events?fieldSelector=reason%3DFailedCreate,involvedObject.name%3D"
                                + workload.name())
                        .max(Comparator.comparing(Doc::lastSeen))
                        .map(Doc::reasonAndMessage))
                .orElse("");
    }

    /** A StatefulSet does not replace a pod that is not ready, even if the new template would mend it. */
    private boolean holdsUp(Doc pod, Unmet workload) {
        if (!workload.kind().equals("StatefulSet") || !PodTrouble.isFailing(pod)) {
            return false;
        }
        var wanted =
                object(workload.namespace(), "StatefulSet/" + workload.name()).text("status", "updateRevision");
        return !wanted.isEmpty() && !wanted.equals(revision(pod));
    }

    /** One line about a pod. The last warning about it explains a pod that only seems slow, as with a volume that cannot be mounted. */
    String said(Doc pod) {
        return "the pod " + pod.name() + " " + PodTrouble.brief(pod)
                + (PodTrouble.isFailing(pod) || pod.text("spec", "nodeName").isEmpty()
                        ? ""
                        : new PodTrouble(get, pod).lastWarning());
    }

    /** The first pod that fails, or else the first. */
    static Optional<Doc> worst(List<Doc> pods) {
        return pods.stream().min(Comparator.comparing(pod -> !PodTrouble.isFailing(pod)));
    }

    /** The pods behind the workloads, Jobs, pods or nodes that a wait lacks. */
    Found behind(Op.AwaitCondition wait, List<Unmet> unmet) {
        var path = LIST.matcher(wait.path());
        var resource = path.matches() ? path.group(2) : "";
        if (resource.equals("nodes")) {
            return wait.condition().equals("Ready") ? ofNetwork(unmet) : new Found(List.of(), List.of());
        }
        if (resource.equals("pods") && path.group(1) != null) {
            var names = Lists.grouped(unmet, Unmet::name);
            var pods = names.isEmpty() ? List.<Doc>of() : pods(path.group(1));
            return new Found(
                    pods.stream()
                            .filter(pod -> names.containsKey(pod.name()) && !pod.is("Ready"))
                            .toList(),
                    pods);
        }
        var workloads = resource.equals("jobs") && path.group(1) != null
                ? unmet.stream()
                        .map(job -> new Unmet(path.group(1), "Job", job.name(), "", ""))
                        .toList()
                : workloads(unmet);
        return new Found(
                workloads.stream().flatMap(it -> unready(it).stream()).toList(),
                workloads.stream()
                        .map(Unmet::namespace)
                        .distinct()
                        .flatMap(it -> pods(it).stream())
                        .toList(),
                workloads.stream()
                        .filter(it -> it.kind().equals("Job")
                                && object(it.namespace(), "Job/" + it.name()).is("Failed"))
                        .map(Unmet::name)
                        .toList());
    }

    /** When a container without a readiness probe last started or ended in the namespace of an awaited rollout; long ago for other waits. */
    Instant lastUnprobedStart(Op.AwaitCondition wait) {
        var path = LIST.matcher(wait.path());
        var namespace = switch (wait.condition()) {
            case ReleaseWorkloads.CONDITION -> wait.names().getFirst();
            case ObjectConditions.ROLLED_OUT, NetworkWorkloads.CONDITION -> path.matches() ? path.group(1) : null;
            default -> null;
        };
        return Stream.ofNullable(namespace)
                .flatMap(it -> pods(it).stream())
                .flatMap(PodTrouble::unprobedStarts)
                .max(Instant::compareTo)
                .orElse(Instant.EPOCH);
    }

    /** A node is not Ready before the network's agent has run there. Only pods in the host's network can run until then. */
    private Found ofNetwork(List<Unmet> nodes) {
        var onNodes = nodes.stream()
                .filter(node -> !node.name().isEmpty())
                .limit(FEW)
                .flatMap(node -> list("/api/v1/pods?fieldSelector=spec.nodeName%3D" + node.name()))
                .filter(pod -> pod.text("spec", "hostNetwork").equals("true"))
                .toList();
        var operators = Stream.of("tigera-operator", "cilium-operator")
                .flatMap(name -> list("/api/v1/pods?labelSelector=name%3D" + name))
                .toList();
        var agents = onNodes.stream().filter(AwaitedPods::isAgent).toList();
        return new Found(
                current(Lists.concat(agents, operators)).stream()
                        .filter(pod -> !pod.is("Ready"))
                        .toList(),
                current(Lists.concat(onNodes, operators)));
    }

    private static boolean isAgent(Doc pod) {
        return !ADDITION.matcher(pod.name()).find()
                && pod.at("spec", "volumes").items().stream()
                        .anyMatch(volume -> volume.text("hostPath", "path").startsWith("/etc/cni"));
    }

    /**
     * The pods of the revision that Helm is installing: those of its hooks and, if asked for, those of its workloads. Earlier pods do not
     * count, because a hook may run before Helm replaces them.
     */
    Found ofPendingRevision(String namespace, String release, boolean withWorkloads) {
        var began = list("/api/v1/namespaces/" + namespace + "/secrets?labelSelector=owner%3Dhelm,name%3D" + release
                        + ",status!%3Dsuperseded,status!%3Ddeployed,status!%3Dfailed")
                .map(Doc::created)
                .max(Instant::compareTo);
        var pods = began.isEmpty() ? List.<Doc>of() : pods(namespace);
        var awaited = pods.stream()
                .filter(pod -> !pod.is("Ready") && !pod.created().isBefore(began.orElseThrow()))
                .filter(pod -> {
                    var owner = ReadyWorkloads.controller(pod.node())
                            .map(it -> object(namespace, it))
                            .orElse(pod);
                    return !owner.annotation("helm.sh/hook").isEmpty()
                            || (withWorkloads && owner.release().equals(namespace + "/" + release));
                });
        return new Found(awaited.toList(), pods);
    }

    /** @param name such as {@code Deployment/web} */
    private Doc object(String namespace, String name) {
        var parts = name.split("/", 2);
        return parts[0].matches("Job|Deployment|StatefulSet|DaemonSet")
                ? Doc.parse(get.apply("/apis/" + (parts[0].equals("Job") ? "batch" : "apps") + "/v1/namespaces/"
                        + namespace + "/" + parts[0].toLowerCase(Locale.ROOT) + "s/" + parts[1]))
                : Doc.NOTHING;
    }

    /** The pod of a Job's last try has ended, and still says why the Job is not complete. */
    private List<Doc> unready(Unmet workload) {
        var own = list("/api/v1/namespaces/" + workload.namespace() + "/pods")
                .filter(pod -> controller(pod).equals(workload.kind() + "/" + workload.name()))
                .toList();
        var live = current(own);
        return live.isEmpty() && workload.kind().equals("Job")
                ? own.stream().max(Comparator.comparing(Doc::created)).filter(PodTrouble::isFailing).stream()
                        .toList()
                : live.stream().filter(pod -> !pod.is("Ready")).toList();
    }

    private List<Doc> pods(String namespace) {
        return current(list("/api/v1/namespaces/" + namespace + "/pods").toList());
    }

    /** Leaves out the pods that have ended, are being deleted, or have an older template than the newest pod of their controller. */
    public static List<Doc> current(List<Doc> pods) {
        var live = pods.stream()
                .filter(pod -> !pod.has("metadata", "deletionTimestamp")
                        && !pod.text("status", "phase").matches("Succeeded|Failed"))
                .toList();
        var newest = new HashMap<String, String>();
        live.stream()
                .sorted(Comparator.comparing(Doc::created))
                .forEach(pod -> newest.put(controller(pod), revision(pod)));
        return live.stream()
                .filter(pod -> revision(pod).equals(newest.get(controller(pod))))
                .toList();
    }

    private static String controller(Doc pod) {
        return ReadyWorkloads.controller(pod.node()).orElse(pod.name());
    }

    private static String revision(Doc pod) {
        var labels = pod.at("metadata", "labels");
        return labels.text("pod-template-hash") + labels.text("controller-revision-hash");
    }

    private Stream<Doc> list(String path) {
        return Doc.parse(get.apply(path)).at("items").items().stream();
    }
}

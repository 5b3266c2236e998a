package io.kha.internal.engine;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.model.GateJob;
import io.kha.internal.model.ReadyWorkloads;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.PodTrouble;
import io.kha.internal.step.ApiRequests;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.step.Fleet;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Batch;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import io.kha.transport.Read;
import io.kha.transport.Reply;
import io.kha.transport.Watch;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Runs the Job of a gate for one node, and runs it anew after it has failed. Its pieces of work run one after the other. */
final class JobTries {
    private final GateJob job;
    private final Survey survey;
    private final String jobs;
    private final Op delete;
    private volatile Batch request = Batch.reading(List.of());
    private volatile boolean created;

    JobTries(GateJob job, Survey survey) {
        this.job = job;
        this.survey = survey;
        this.jobs = "/apis/batch/v1/namespaces/" + job.namespace() + "/jobs";
        this.delete = ApiRequests.of(
                "DELETE",
                jobs + "/" + job.name(),
                "{\"apiVersion\": \"v1\", \"kind\": \"DeleteOptions\", \"propagationPolicy\": \"Background\"}");
    }

    Tasks.Work<Reply> deletion() {
        return survey.execution(Fleet.API, () -> new Batch(List.of(delete), List.of(), 1), Watch.NONE);
    }

    /** Starts the Job if none runs, and looks at it. What an earlier try or run has left proves nothing now. */
    Tasks.Work<OpResult> next() {
        var api = survey.execution(Fleet.API, () -> request, Watch.NONE);
        return () -> {
            if (!created) {
                request = new Batch(
                        List.of(
                                delete,
                                ApiRequests.of("POST", jobs, job.manifest().toString())),
                        List.of(),
                        1);
                for (var result : api.run().results()) {
                    if (!result.ok()) {
                        return new OpResult(-1, "", result.err());
                    }
                }
            }
            created = true;
            var found = JsonTrees.orMissing(get(api, jobs + "/" + job.name()));
            if (!found.has("spec") || found.path("metadata").hasNonNull("deletionTimestamp")) {
                created = false;
                return new OpResult(
                        GateTries.PENDING, "", "the Job " + job.title() + " was deleted, or cannot be read");
            }
            if (has(found, "Complete")) {
                return GateTries.PASSED;
            }
            created = !has(found, "Failed");
            return new OpResult(
                    created ? GateTries.PENDING : -1,
                    "",
                    "the Job " + job.title() + (created ? " has not finished" : " has failed") + output(api, found));
        };
    }

    private static boolean has(JsonNode job, String type) {
        return new Doc(job).is(type);
    }

    /** The ends of the logs of the Job's pod, or why there are none. */
    private String output(Tasks.Work<Reply> api, JsonNode found) throws InterruptedException {
        var namespace = "/api/v1/namespaces/" + job.namespace();
        var uid = asText(found.at("/metadata/uid"));
        var pod = JsonTrees.orMissing(get(api, namespace + "/pods?labelSelector=controller-uid%3D" + uid))
                .at("/items/0");
        if (pod.isMissingNode()) {
            var events = get(api, namespace + "/events?fieldSelector=type%3DWarning,involvedObject.uid%3D" + uid);
            return ", and has no pod\n" + asText(JsonTrees.orMissing(events).at("/items/0/message"));
        }
        var logs = new StringBuilder();
        for (var container : Lists.concat(names(pod, "initContainers"), names(pod, "containers"))) {
            logs.append(get(
                    api,
                    namespace + "/pods/" + asText(pod.at("/metadata/name"))
                            + "/log?tailLines=20&limitBytes=16384&container=" + container));
        }
        return logs.isEmpty() && !ReadyWorkloads.isReady(pod)
                ? "; its pod " + PodTrouble.brief(new Doc(pod))
                : "\n" + logs;
    }

    private static List<String> names(JsonNode pod, String containers) {
        return Lists.stream(pod.at("/spec/" + containers))
                .map(each -> asText(each.path("name")))
                .toList();
    }

    private String get(Tasks.Work<Reply> api, String path) throws InterruptedException {
        var read = new Read.Api(path);
        request = Batch.reading(List.of(read));
        return api.run().answers().get(read) instanceof ApiAnswer answer && answer.found() ? answer.body() : "";
    }
}

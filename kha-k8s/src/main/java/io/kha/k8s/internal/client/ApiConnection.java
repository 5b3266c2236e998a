package io.kha.k8s.internal.client;

import io.kha.step.Fleet;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Batch;
import io.kha.transport.Connection;
import io.kha.transport.Lease;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import io.kha.transport.Read;
import io.kha.transport.Reply;
import io.kha.transport.TransportException;
import io.kha.transport.Tunnel;
import io.kha.transport.Watch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;

/** The cluster's API as a connection: one request for each read, one for each operation. */
public final class ApiConnection implements Connection {
    private final RetriedRequests reach;

    public ApiConnection(RetriedRequests reach) {
        this.reach = reach;
    }

    @Override
    public Reply execute(Batch batch, Watch watch) throws InterruptedException {
        var results = new ArrayList<OpResult>();
        for (int i = 0; i < batch.ops().size(); i++) {
            watch.begin(i);
            int index = i;
            var result = carryOut(batch.ops().get(i), () -> watch.again(index), watch);
            results.add(result);
            watch.end(i, result);
            if (!result.ok()) {
                break;
            }
        }
        var answers = new HashMap<Read<?>, Object>();
        var silent = new HashMap<
                String, ApiAnswer>(); // servers that did not answer; each further request would time out too
        for (var read : batch.reads()) {
            if (read instanceof Read.Api api) {
                var request = Request.of(api);
                answers.put(read, request.isDryRun() ? reach.ask(request) : answer(request, silent));
            }
        }
        return new Reply(results, answers);
    }

    private OpResult carryOut(Op op, Runnable again, Watch watch) throws InterruptedException {
        return switch (op) {
            case Op.Api api -> new Change(reach).carryOut(api, again);
            case Op.AwaitCondition await -> new Wait(reach).carryOut(await, watch);
            default -> new OpResult(2, "", "the Kubernetes API cannot do this operation: " + op.describe());
        };
    }

    private ApiAnswer answer(Request request, Map<String, ApiAnswer> silent) throws InterruptedException {
        if (request.anywhere()) {
            var answer = PagedReads.get(reach, request.target());
            // The apiserver may have started anew since the connection was made.
            return answer.status() == 403 && reach.awaitEtcd() ? PagedReads.get(reach, request.target()) : answer;
        }
        var server = Server.of(request.target()).toString();
        var answer = silent.containsKey(server) ? silent.get(server) : reach.askThere(request);
        if (answer.status() == 0) {
            silent.put(server, answer);
        }
        return answer;
    }

    @Override
    public Lease leaseAgain(String holder) {
        return lease(holder, false);
    }

    /** The cluster's writer is held by the hosts' leases; this one stands for them. */
    @Override
    public Lease lease(String holder, boolean breaking) {
        return Lease.ELSEWHERE;
    }

    @Override
    public Tunnel tunnel(String address, int port) {
        throw new TransportException(
                TransportException.Kind.REFUSED,
                Fleet.API.name(),
                "the Kubernetes API opens no tunnels: use a host's connection");
    }

    @Override
    public void close() {
        reach.close();
    }
}

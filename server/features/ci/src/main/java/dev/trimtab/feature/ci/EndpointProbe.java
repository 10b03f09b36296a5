package dev.trimtab.feature.ci;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.adapter.kit.Access;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.connections.HttpClients;
import dev.trimtab.connections.proxy.Proxies;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.TargetId;
import dev.trimtab.workflow.Problem;
import dev.trimtab.workflow.ProblemException;
import dev.trimtab.workflow.State.Result;
import dev.trimtab.workflow.runtime.StepFunction;
import dev.trimtab.workflow.runtime.StepFunction.Done;
import dev.trimtab.workflow.runtime.StepFunction.Invocation;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * The function {@code trimtab.probe}: waits until an HTTP server answers. Any status below 500 counts, because a user plane has nothing to
 * read; 5xx is what a proxy says while its backend is missing.
 *
 * @param access what a target's {@code adapter-access} allows
 */
public record EndpointProbe(Function<TargetId, Access> access) implements StepFunction {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofSeconds(1);

    @Override
    public Result poll(Invocation call) throws ProblemException {
        TargetId target =
                call.targets().apply(call.text("target")).view().snapshot().target();
        HttpRequest request;
        try {
            request = HttpRequest.newBuilder(URI.create(call.text("url")))
                    .timeout(TIMEOUT)
                    .build();
            access.apply(target).requireRoute(request.uri());
        } catch (IllegalArgumentException e) {
            throw new ProblemException(
                    Problem.standard("configuration", 400, "this is no HTTP address: " + e.getMessage()));
        } catch (BackendRefusedException e) {
            throw new ProblemException(Problem.standard("authorization", 403, e.reason()));
        }
        var wait = new Wait(call.memo(), request.uri() + " to answer", POLL);
        if (call.isDryRun()) {
            return wait;
        }
        Optional<String> silence = ask(request, access.apply(target).proxies());
        if (silence.isEmpty()) {
            return new Done(JsonNodeFactory.instance.objectNode(), "");
        }
        if (call.isLate()) {
            throw new ProblemException(Problem.timeout(request.uri() + " did not answer in time: " + silence.get()));
        }
        return wait;
    }

    /** Why there is no answer; empty if there is one. */
    private static Optional<String> ask(HttpRequest request, Proxies proxies) {
        HttpClient client = HttpClients.create(TIMEOUT, Optional.empty(), proxies);
        try {
            int status =
                    proxies.send(client, request, BodyHandlers.ofInputStream()).statusCode();
            return status < 500 ? Optional.empty() : Optional.of("the status is " + status);
        } catch (IOException e) {
            return Optional.of(e.toString());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new Failure.Unavailable("the server", POLL).asException();
        } finally {
            client.shutdownNow();
        }
    }
}

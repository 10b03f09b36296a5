package dev.trimtab.adapter.kit.entries;

import static dev.trimtab.engine.json.Jackson.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Lists;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.grpc.StatusReason;
import dev.trimtab.model.TargetId;
import dev.trimtab.proto.adapter.v1.Answer;
import dev.trimtab.proto.adapter.v1.DescribeRequest;
import dev.trimtab.proto.adapter.v1.Description;
import dev.trimtab.proto.adapter.v1.EntriesGrpc;
import dev.trimtab.proto.adapter.v1.EntriesGrpc.EntriesBlockingStub;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The functions of an adapter in another process. Each target calls them over its own connection, with its own credentials. Thread-safe. */
public final class RemoteSystem implements EntrySystem {
    private final Description description;
    private final Function<TargetId, Optional<Connection>> connections;

    /**
     * One target's way to the adapter.
     *
     * @param timeout of each call
     */
    public record Connection(Channel channel, Duration timeout) {
        EntriesGrpc.EntriesBlockingStub stub() {
            return EntriesGrpc.newBlockingStub(channel).withDeadlineAfter(timeout);
        }

        /** Asks what the adapter has. It fails with the status UNIMPLEMENTED at any other gRPC server. */
        public Description describe() {
            return stub().describe(DescribeRequest.getDefaultInstance());
        }
    }

    /** @param connections gives empty while a target is not connected */
    public RemoteSystem(Description description, Function<TargetId, Optional<Connection>> connections) {
        this.description = description;
        this.connections = connections;
    }

    /** Whether the adapter still has the same functions. */
    public boolean isDescribedBy(Description other) {
        return description.toBuilder()
                .setHasLedgers(other.getHasLedgers())
                .build()
                .equals(other);
    }

    boolean isConnected(TargetId target) {
        return connections.apply(target).isPresent();
    }

    @Override
    public Duration interval() {
        int seconds = description.getIntervalSeconds();
        return seconds == 0 ? EntrySystem.super.interval() : Duration.ofSeconds(Integer.toUnsignedLong(seconds));
    }

    @Override
    public boolean isPerTarget() {
        return description.getPerTarget();
    }

    @Override
    public List<Entries> lists() {
        return description.getListsList().stream().map(this::functions).toList();
    }

    /** Closes nothing, because each connection belongs to its target. */
    @Override
    public void close() {}

    private Entries functions(dev.trimtab.proto.adapter.v1.EntryList list) {
        String path = list.getPath();
        Entries functions = Entries.of(
                path,
                call -> entries(ask(call, request(path, call, List.of()), EntriesBlockingStub::read)),
                (call, entry) -> ask(call, request(path, call, List.of(entry)), EntriesBlockingStub::write),
                (call, entry) -> ask(call, request(path, call, List.of(entry)), EntriesBlockingStub::delete));
        if (list.getRestorable()) {
            functions = functions.restorable();
        }
        if (list.getReadsOne()) {
            functions = functions.withReadOfOne((call, keys) ->
                    entries(ask(call, request(path, call, List.of(keys)), EntriesBlockingStub::readOne)).stream()
                            .findFirst());
        }
        if (list.getNormalizes()) {
            functions = functions.normalizing((call, all) -> {
                List<JsonNode> normalized = new ArrayList<>();
                for (List<ObjectNode> some : Lists.partition(all, 1000)) {
                    normalized.addAll(entries(ask(call, request(path, call, some), EntriesBlockingStub::normalize)));
                }
                return normalized;
            });
        }
        if (list.getOrders()) {
            functions =
                    functions.withOrder((call, all) -> ask(call, request(path, call, all), EntriesBlockingStub::order));
        }
        for (String action : list.getActionsList()) {
            functions = functions.withAction(action, (call, entry, input, caller) -> {
                var request = request(path, call, List.of(entry))
                        .setAction(action)
                        .setInput(input.toString())
                        .setCaller(caller);
                String output = ask(call, request, EntriesBlockingStub::act).getOutput();
                return object(output.isEmpty() ? "{}" : output);
            });
        }
        return functions;
    }

    private static dev.trimtab.proto.adapter.v1.Call.Builder request(String list, Call call, List<ObjectNode> entries) {
        return dev.trimtab.proto.adapter.v1.Call.newBuilder()
                .setTarget(call.target().value())
                .setList(list)
                .setOutputs(call.outputs().isEmpty() ? "" : call.outputs().toString())
                .addAllParents(Lists.transform(call.parents(), JsonNode::toString))
                .addAllEntries(Lists.transform(entries, JsonNode::toString));
    }

    private Answer ask(
            Call call,
            dev.trimtab.proto.adapter.v1.Call.Builder request,
            BiFunction<EntriesBlockingStub, dev.trimtab.proto.adapter.v1.Call, Answer> method)
            throws BackendException {
        Answer answer = over(call.target(), stub -> method.apply(stub, request.build()));
        if (!answer.getOutputs().isEmpty()) {
            ObjectNode outputs = object(answer.getOutputs());
            call.outputs().removeAll().setAll(outputs);
        }
        return switch (answer.getFailureCase()) {
            case FAILURE_NOT_SET -> answer;
            case REFUSAL ->
                throw answer.getIsWorded()
                        ? BackendRefusedException.worded(answer.getRefusal())
                        : new BackendRefusedException(answer.getRefusal());
            case OUTAGE ->
                throw new BackendUnavailableException(
                        answer.getOutage(), new IOException("the system does not answer"));
            case BUSY ->
                throw BackendUnavailableException.later(
                        answer.getBusy(), Duration.ofSeconds(Integer.toUnsignedLong(answer.getRetryAfterSeconds())));
        };
    }

    /** A failure of the adapter itself is no sign that its system was away. */
    <T> T over(TargetId target, Function<EntriesBlockingStub, T> method) throws BackendUnavailableException {
        Connection connection = connections
                .apply(target)
                .orElseThrow(() -> new BackendUnavailableException("there is no connection to the adapter"));
        Context own = Context.ROOT; // a read that several targets share must outlast the request that began it
        Context outer = own.attach();
        try {
            return method.apply(connection.stub());
        } catch (StatusRuntimeException e) {
            throw new BackendUnavailableException(
                    e.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED
                            ? "a function of the adapter has not ended within "
                                    + connection.timeout().toSeconds() + " s"
                            : "the call of the adapter has failed: " + StatusReason.of(e.getStatus()));
        } finally {
            own.detach(outer);
        }
    }

    private static List<JsonNode> entries(Answer answer) throws BackendUnavailableException {
        List<JsonNode> entries = new ArrayList<>();
        for (String text : answer.getEntriesList()) {
            entries.add(object(text));
        }
        return entries;
    }

    static ObjectNode object(String text) throws BackendUnavailableException {
        try {
            if (JSON.readTree(text) instanceof ObjectNode object) {
                return object;
            }
        } catch (JsonProcessingException _) {
            // The parser's message may repeat a secret.
        }
        throw new BackendUnavailableException("the adapter has answered with something that is no JSON object");
    }
}

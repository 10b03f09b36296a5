package dev.trimtab.workflow;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What has to be done, or to happen, before an instance can go on. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({
    @JsonSubTypes.Type(value = Effect.Read.class, name = "read"),
    @JsonSubTypes.Type(value = Effect.Change.class, name = "change"),
    @JsonSubTypes.Type(value = Effect.Outcome.class, name = "outcome"),
    @JsonSubTypes.Type(value = Effect.Condition.class, name = "condition"),
    @JsonSubTypes.Type(value = Effect.Approval.class, name = "approval"),
    @JsonSubTypes.Type(value = Effect.Request.class, name = "request"),
    @JsonSubTypes.Type(value = Effect.Child.class, name = "child"),
    @JsonSubTypes.Type(value = Effect.Timer.class, name = "timer"),
    @JsonSubTypes.Type(value = Effect.AwaitEvent.class, name = "news"),
    @JsonSubTypes.Type(value = Effect.Call.class, name = "call")
})
public sealed interface Effect {

    /** When waiting for it ends with an error, or for a timer without one; null if it takes no time worth mentioning. */
    default @Nullable Instant until() {
        return null;
    }

    /** The same with its timeouts moved by some time. In a call's memo, those are the members whose names end in {@code Since}. */
    default Effect postponed(Duration time) {
        return switch (this) {
            case Outcome one -> new Outcome(one.transaction(), one.until().plus(time));
            case Condition one ->
                new Condition(
                        one.places(),
                        one.query(),
                        one.steady(),
                        null,
                        one.until().plus(time));
            case Approval one ->
                new Approval(one.group(), one.question(), one.until().plus(time), one.excludesRequester());
            case AwaitEvent one -> new AwaitEvent(one.places(), one.until().plus(time));
            case Call one -> {
                ObjectNode memo = one.memo().deepCopy();
                one.memo().forEachEntry((name, value) -> {
                    if (name.endsWith("Since") && value.isTextual()) {
                        memo.put(name, Instant.parse(value.asText()).plus(time).toString());
                    }
                });
                yield new Call(one.function(), one.arguments(), memo, one.waitingFor());
            }
            case Read _, Change _, Request _, Child _, Timer _ -> this;
        };
    }

    /** What is at a place; the answer is {@code {value, revision}}. */
    record Read(String target, String path, String content) implements Effect {}

    /**
     * One transaction; the answer is {@code {transaction, changed}}.
     *
     * @param revisions that targets must be at
     * @param undone transaction that it takes back, in place of operations; 0 for none
     * @param keepsNewer whether that undo leaves out the values that have changed since, and is not refused for them
     * @param allowEffects the kinds of destructive effects that it may have
     */
    record Change(
            List<Write> operations,
            JsonNode revisions,
            String comment,
            long undone,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean keepsNewer,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> allowEffects)
            implements Effect {
        public Change {
            allowEffects = Objects.requireNonNullElse(allowEffects, List.of()); // most stored steps lack it
        }

        public Change(List<Write> operations, JsonNode revisions, String comment, long undone, boolean keepsNewer) {
            this(operations, revisions, comment, undone, keepsNewer, List.of());
        }

        public Change(List<Write> operations, JsonNode revisions, String comment, long undone) {
            this(operations, revisions, comment, undone, false);
        }

        /** Returns the change of a call of {@code trimtab.set} with choices, whose arguments have been checked. */
        public static Change of(Call call) {
            return Functions.change(call.arguments());
        }
    }

    /**
     * One operation of a transaction.
     *
     * @param operation create, update, replace, delete or allocate
     * @param value null for a delete
     */
    record Write(
            String operation,
            String target,
            String path,
            @Nullable JsonNode value) {}

    /** The backends' confirmation of a transaction. */
    record Outcome(long transaction, Instant until) implements Effect {}

    /**
     * That something is so at some places at once, for some time.
     *
     * @param query on the value at each place, null where there is none
     * @param steady how long it has to be so
     * @param since when it became so; null while it is not
     */
    record Condition(
            List<EventFilter.Place> places,
            String query,
            Duration steady,
            @Nullable Instant since,
            Instant until) implements Effect {
        /** Where it has to be so, for people. */
        public String where() {
            EventFilter.Place first = places.getFirst();
            return first.path() + " of " + first.target()
                    + (places.size() == 1 ? "" : " and at " + (places.size() - 1) + " other paths at once");
        }
    }

    /**
     * Somebody's yes; the answer is {@code {by, comment}}.
     *
     * @param excludesRequester whether the person on whose behalf the instance acts may not approve
     */
    record Approval(String group, String question, Instant until, boolean excludesRequester) implements Effect {}

    /**
     * A request to another system.
     *
     * @param output as the language has it: raw, content or response
     * @param credentials the name of an entry of {@code /system/workflows/credentials}; null for none
     */
    record Request(
            String method,
            String uri,
            JsonNode headers,
            @Nullable JsonNode body,
            String output,
            @Nullable String credentials)
            implements Effect {}

    /**
     * A function that the server polls until it has an answer.
     *
     * @param memo what the function remembers between polls; an empty object at first
     * @param waitingFor for people; empty before the first poll
     */
    record Call(String function, JsonNode arguments, JsonNode memo, String waitingFor) implements Effect {
        /** In the memo: the id of the request whose approval the call's change waits for. */
        public static final String REQUEST = "approvalRequest";
    }

    /**
     * Another workflow.
     *
     * @param version null for the newest
     * @param await whether its output is waited for
     */
    record Child(String workflow, @Nullable String version, JsonNode input, boolean await) implements Effect {}

    /**
     * A time that has to come.
     *
     * @param retry whether a failed attempt is made again then
     */
    record Timer(Instant until, boolean retry) implements Effect {}

    /**
     * One of several events; the answer is a list with the one that came.
     *
     * @param places of the filters of the task, in their order
     */
    record AwaitEvent(List<EventFilter.Place> places, Instant until) implements Effect {}
}

package dev.trimtab.workflow.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.google.common.collect.Sets;
import dev.trimtab.changes.Change;
import dev.trimtab.changes.Choices;
import dev.trimtab.changes.Deferral;
import dev.trimtab.changes.How;
import dev.trimtab.changes.Options;
import dev.trimtab.changes.What;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import dev.trimtab.workflow.Effect;
import dev.trimtab.workflow.State;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A step {@code trimtab.set} with choices. It is a call, since it remembers what it waits for: the backends, or the verdict of its deferred
 * change.
 *
 * @param importing the indexes of the operations that import first
 */
record SetStep(Effect.Change change, How how, List<Integer> importing) {
    static final String FUNCTION = "trimtab.set";

    /** How long after its commit a change is undone if a backend refuses it. */
    static final Duration REFUSAL_WAIT = Duration.ofMinutes(5);

    static SetStep of(Effect.Call call) {
        JsonNode with = call.arguments();
        var choices = new Choices(
                null,
                false,
                isTrue(with, "undo-if-refused"),
                with.hasNonNull("verify") ? with.get("verify") : null,
                read(
                        with,
                        "start-at",
                        "a time such as 2026-11-21T10:00:00Z",
                        text -> OffsetDateTime.parse(text).toInstant()),
                read(with, "start-within", "a number of seconds", Long::valueOf));
        JsonNode operations = with.path("operations");
        return new SetStep(
                Effect.Change.of(call),
                choices.how(with::toString),
                IntStream.range(0, operations.size())
                        .filter(i -> isTrue(operations.get(i), "import"))
                        .boxed()
                        .toList());
    }

    /** Returns the id of the change that a pending step has handed over. */
    static Optional<String> handedOver(State.@Nullable Pending pending) {
        return pending != null
                        && pending.effect() instanceof Effect.Call call
                        && call.function().equals(FUNCTION)
                ? Optional.ofNullable(call.memo().path(Deferral.NAME).textValue())
                : Optional.empty();
    }

    static JsonNode memo(String id) {
        return JsonNodeFactory.instance.objectNode().put(Deferral.NAME, id);
    }

    /** Returns the request for the step's command. It never waits, since the instance does that. */
    Change request(Command command) {
        Set<Operation> imports = Sets.newIdentityHashSet();
        importing.forEach(index -> imports.add(command.operations().get(index)));
        return new Change(
                command.principal(),
                new What.OfServer(command, imports.isEmpty() ? null : imports::contains),
                Options.of(command.terms(), how));
    }

    /** Says what a dry run of the workflow takes for granted. */
    List<String> assumptions() {
        List<String> all = new ArrayList<>();
        if (!importing.isEmpty()) {
            all.add("the devices have what the change refers to, and it is valid after their import");
        }
        if (how instanceof How.Deferred deferred) {
            Optional.ofNullable(deferred.start()).ifPresent(start -> all.add("it waits until " + start.at()));
            Optional.ofNullable(deferred.verify()).ifPresent(_ -> all.add("the verification passes"));
        } else if (how.undoesIfRefused()) {
            all.add("no backend refuses the change");
        }
        return all;
    }

    /** Settings are texts, so those count too. */
    private static boolean isTrue(JsonNode with, String name) {
        return Boolean.TRUE.equals(read(with, name, "true or false", text -> switch (text) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new IllegalArgumentException(text);
        }));
    }

    /** Returns null for an argument that is left out, or null. */
    private static <T> @Nullable T read(JsonNode with, String name, String wanted, Function<String, T> reader) {
        try {
            return with.hasNonNull(name) ? reader.apply(with.path(name).asText()) : null;
        } catch (IllegalArgumentException | DateTimeException _) {
            throw new Failure.Malformed(Path.ROOT, "'" + name + "' is " + with.path(name) + ", not " + wanted)
                    .asException();
        }
    }
}

package dev.trimtab.api.rest.transaction;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.changes.RefusedEditsException;
import dev.trimtab.changes.What;
import dev.trimtab.changes.Written;
import dev.trimtab.contract.common.ApiViolationDto;
import dev.trimtab.core.command.ListPosition;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.target.Selector;
import dev.trimtab.engine.validation.Allocation;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import io.javalin.http.Context;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The body of a POST of {@code /api/v1/transactions}.
 *
 * @param unreadable what is wrong with the operations that {@code what} lacks
 * @param verify the options of its verification; null for none
 */
public record TransactionRequest(
        What.Edits what,
        List<ApiViolationDto> unreadable,
        String comment,
        @Nullable JsonNode verify) {
    private static final String GO_BACK = "go-back";
    private static final Set<String> MEMBERS = Set.of("operations", "revisions", "matched", "comment", "verify");
    private static final Set<String> OPERATION_MEMBERS =
            Set.of("operation", "target", "selector", "path", "value", "insert", "point", "import", "only-existing");
    private static final Set<Set<String>> GOALS = Set.of(
            Set.of("target", "at"),
            Set.of("target", "from"),
            Set.of("target", "at", "from"),
            Set.of("target", "revision"),
            Set.of("selector", "at"));

    /**
     * Reads a request's body.
     *
     * @param checkCount refuses too many operations before one of them is looked at
     * @param draft the id of the draft on which it is tried; null for none
     * @throws dev.trimtab.engine.failure.FailureException with {@code Malformed} for what is wrong with anything but the operations
     */
    public static TransactionRequest of(Context ctx, IntConsumer checkCount, @Nullable String draft) {
        JsonNode body = Json.read(ctx.bodyAsBytes());
        if (!(body instanceof ObjectNode object && object.has(GO_BACK))) {
            return of(body, Media.ofBody(ctx).strict(), checkCount, draft);
        }
        if (draft != null) {
            throw Json.malformed("'go-back' cannot be tried on a draft");
        }
        return new TransactionRequest(back(object.remove(GO_BACK), body), List.of(), comment(body), body.get("verify"));
    }

    static TransactionRequest of(JsonNode body, boolean strict, IntConsumer checkCount, @Nullable String draft) {
        requireKnown(body);
        JsonNode list = body.path("operations");
        if (!list.isArray() || list.isEmpty()) {
            throw Json.malformed("'operations' is no list of one operation at least");
        }
        checkCount.accept(list.size());
        List<Written> written = new ArrayList<>();
        List<ApiViolationDto> unreadable = new ArrayList<>();
        for (int number = 1; number <= list.size(); number++) {
            List<String> wrong = unknown(list.get(number - 1), OPERATION_MEMBERS);
            written(number, list.get(number - 1), strict, wrong).ifPresent(written::add);
            for (String reason : wrong) {
                unreadable.add(new ApiViolationDto("malformed", reason).withOperation(number));
            }
        }
        var what = new What.Transaction(
                written, unreadable.isEmpty(), revisions(body.path("revisions")), matched(body), draft);
        return new TransactionRequest(what, unreadable, comment(body), body.get("verify"));
    }

    /** Returns empty, with the reasons in {@code wrong}, for what is no operation. */
    private static Optional<Written> written(int number, JsonNode json, boolean strict, List<String> wrong) {
        Operation operation = operation(json, strict, wrong);
        ListPosition position = operation == null ? null : positionAfter(operation, json, wrong);
        if (json.has("import") && !json.path("import").isBoolean()) {
            wrong.add("'import' is neither true nor false");
        }
        if (json.has("only-existing")
                && !(json.path("only-existing").isBoolean() && operation instanceof Operation.Values)) {
            wrong.add("'only-existing' is true or false, and only for add and remove");
        }
        return operation == null || !wrong.isEmpty()
                ? Optional.empty()
                : Optional.of(new Written(
                        number,
                        operation,
                        position,
                        json.path("selector").textValue(),
                        json.path("import").asBoolean(),
                        json.path("only-existing").asBoolean()));
    }

    private static What.Back back(JsonNode wanted, JsonNode body) {
        if (body.has("operations")
                || !GOALS.contains(wanted.propertyStream()
                        .map(Map.Entry::getKey)
                        .filter(name -> !name.equals("path"))
                        .collect(Collectors.toSet()))
                || !wanted.propertyStream()
                        .allMatch(one -> one.getKey().equals("revision")
                                ? isRevision(one.getValue())
                                : one.getValue().isTextual())) {
            throw Json.malformed("'go-back' stands in place of 'operations'. It has 'target' with 'at', 'from', both,"
                    + " or the number 'revision'. Or it has 'selector' with 'at'. It may have a 'path'");
        }
        requireKnown(body);
        return new What.Back(
                goal(wanted),
                Query.path("path", wanted.path("path").asText("/")),
                revisions(body.path("revisions")),
                matched(body));
    }

    private static What.Goal goal(JsonNode wanted) {
        if (wanted.has("selector")) {
            return new What.Goal.Selected(
                    Selector.parse(wanted.path("selector").asText()),
                    time(wanted.path("at").asText()));
        }
        TargetId target = ModelRequest.target(wanted.path("target").asText());
        return wanted.has("revision")
                ? new What.Goal.OfRevision(
                        target, new Revision(wanted.path("revision").asLong()))
                : new What.Goal.Version(
                        target,
                        ModelRequest.target(wanted.path("from").asText(target.value())),
                        wanted.has("at") ? time(wanted.path("at").asText()) : null);
    }

    private static boolean isRevision(JsonNode number) {
        return number.canConvertToExactIntegral() && number.asLong(-1) >= 0;
    }

    private static Instant time(String text) {
        try {
            return OffsetDateTime.parse(text).toInstant();
        } catch (DateTimeParseException _) {
            throw Json.malformed("'at' is '" + text + "', not a time such as 2026-11-21T10:00:00Z");
        }
    }

    private static @Nullable String matched(JsonNode body) {
        return body.has("matched") ? body.path("matched").asText() : null;
    }

    /** Returns the operations of a request in which each has to name its target. */
    What.Transaction withTargets() {
        if (what instanceof What.Transaction all && all.written().stream().allMatch(one -> one.selector() == null)) {
            return all;
        }
        throw Json.malformed("only a transaction takes a 'selector'; here an operation needs a 'target'");
    }

    /** Calls the service, and answers a refusal of the operations with everything that is wrong, in their order. */
    public <T> T explaining(Supplier<T> call) {
        try {
            return call.get();
        } catch (RefusedEditsException e) {
            throw MistakeJson.refusal(e, unreadable);
        }
    }

    /** The operations of a body that is only tried out; there may be none. One that cannot be read is refused. */
    public static List<Operation> operations(byte[] text, IntConsumer checkCount) {
        JsonNode body = Json.read(text);
        if (body.get("operations") instanceof ArrayNode none && none.isEmpty()) {
            return List.of();
        }
        What.Transaction all = of(body, false, checkCount, null).withTargets();
        if (!all.isWhole()) {
            throw Json.malformed("an operation cannot be read; a dry run says what is wrong with it");
        }
        return all.written().stream().flatMap(one -> one.operations().stream()).toList();
    }

    private static void requireKnown(JsonNode body) {
        List<String> unknown = unknown(body, MEMBERS);
        if (!unknown.isEmpty()) {
            throw Json.malformed(unknown.getFirst());
        }
    }

    private static List<String> unknown(JsonNode object, Collection<String> known) {
        List<String> unknown = new ArrayList<>();
        object.fieldNames().forEachRemaining(name -> {
            if (!known.contains(name)) {
                unknown.add("'" + name + "' is not allowed here. The allowed names are "
                        + known.stream().sorted().toList());
            }
        });
        return unknown;
    }

    /** Returns null, with a reason in {@code wrong}, for what is no operation. One with a selector has a stand-in as its target. */
    private static @Nullable Operation operation(JsonNode json, boolean strict, List<String> wrong) {
        String kind = read(json, "operation", Function.identity(), wrong);
        if (json.has("selector") && json.has("target")) {
            wrong.add("'target' and 'selector' exclude each other");
        }
        TargetId target = json.has("selector")
                ? read(json, "selector", _ -> TargetId.SYSTEM, wrong)
                : read(json, "target", TargetId::new, wrong);
        Path path = read(json, "path", Path::parse, wrong);
        if (kind == null || target == null || path == null) {
            return null;
        }
        if (kind.equals("allocate")) {
            return allocation(target, path, json.get("value"), wrong);
        }
        if (!kind.equals("move") && json.has("value") == kind.equals("delete")) {
            wrong.add(json.has("value") ? "a delete has no 'value'" : "'value' is missing");
            return null;
        }
        var value = new Value.Json(Json.bytes(json.path("value")), strict);
        return switch (kind) {
            case "create" -> new Operation.Create(target, path, value);
            case "update" -> new Operation.Update(target, path, value);
            case "replace" -> new Operation.Replace(target, path, value);
            case "delete" -> new Operation.Delete(target, path);
            case "add", "remove" -> new Operation.Values(target, path, value, kind.equals("remove"));
            case "move" -> {
                ListPosition position = position(json, wrong);
                yield position == null ? null : new Operation.Move(target, path, position);
            }
            default -> {
                wrong.add("'operation' is '" + kind
                        + "', not create, update, replace, delete, add, remove, move or allocate");
                yield null;
            }
        };
    }

    /** An entry that is written with a position is moved there afterwards. Returns null for any other operation. */
    private static @Nullable ListPosition positionAfter(Operation operation, JsonNode json, List<String> wrong) {
        if (operation instanceof Operation.Move || !(json.has("insert") || json.has("point"))) {
            return null;
        }
        if (operation.value() == null || (operation instanceof Operation.Values edit && edit.isRemoval())) {
            wrong.add(
                    "'insert' and 'point' are for an entry of a list that is created, updated, replaced or moved, and for added values");
        }
        return position(json, wrong);
    }

    private static @Nullable ListPosition position(JsonNode json, List<String> wrong) {
        try {
            return ListPosition.of(json);
        } catch (IllegalArgumentException e) {
            wrong.add(String.valueOf(e.getMessage()));
            return null;
        }
    }

    private static @Nullable Operation allocation(
            TargetId target, Path path, @Nullable JsonNode options, List<String> wrong) {
        try {
            return new Operation.Allocate(
                    target, path, options == null ? Allocation.ANY : Allocation.parse(options.toString()));
        } catch (IllegalArgumentException e) {
            wrong.add("'value' is wrong: " + e.getMessage());
            return null;
        }
    }

    private static <T> @Nullable T read(JsonNode json, String name, Function<String, T> reader, List<String> wrong) {
        String text = json.path(name).textValue();
        if (text == null) {
            wrong.add("the text '" + name + "' is missing");
            return null;
        }
        try {
            return reader.apply(text);
        } catch (IllegalArgumentException e) {
            wrong.add("'" + name + "' is wrong: " + e.getMessage());
            return null;
        }
    }

    private static Map<TargetId, Revision> revisions(JsonNode json) {
        if (!json.isObject() && !json.isMissingNode()) {
            throw Json.malformed("'revisions' is no object with a revision for each target");
        }
        Map<TargetId, Revision> revisions = new HashMap<>();
        json.properties().forEach(member -> {
            if (!isRevision(member.getValue())) {
                throw Json.malformed("the revision of '" + member.getKey() + "' is no number from 0");
            }
            revisions.put(
                    ModelRequest.target(member.getKey()),
                    new Revision(member.getValue().asLong()));
        });
        return revisions;
    }

    private static String comment(JsonNode body) {
        JsonNode comment = body.path("comment");
        if (!comment.isTextual() && !comment.isMissingNode()) {
            throw Json.malformed("'comment' is no text");
        }
        return comment.asText("");
    }
}

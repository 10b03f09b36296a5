package dev.trimtab.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Splitter;
import com.google.common.collect.Sets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What {@code call} can call, with the arguments of each. */
final class Functions {
    /** Operations of {@code trimtab.set}, each with the path as its value. */
    private static final List<String> OPERATIONS = List.of("create", "update", "replace", "delete", "allocate");

    private static final Set<String> WITHOUT_VALUE = Set.of("delete", "allocate");
    /** Arguments that are paths of nodes. */
    static final List<String> PATHS = List.of("path", "create", "update", "replace", "delete", "allocate");

    /** The arguments of {@code trimtab.set} that say how and when its change takes effect. */
    private static final Set<String> CHOICES = Set.of("verify", "start-at", "start-within", "undo-if-refused");

    private static final Map<String, Set<String>> ARGUMENTS = Map.of(
            "trimtab.get",
            Set.of("target", "path", "content"),
            "trimtab.set",
            Sets.union(Set.of("operations", "expected", "comment", "allow-effects"), CHOICES),
            "trimtab.undo",
            Set.of("transaction", "comment", "allow-effects"),
            "trimtab.require",
            Set.of("transaction", "outcome", "target", "path", "places", "condition", "within", "steady-for"),
            "trimtab.approve",
            Set.of("group", "question", "within", "exclude-requester"),
            "trimtab.call",
            Set.of("target", "path", "input"),
            "http",
            Set.of("method", "endpoint", "headers", "body", "query", "output"));

    private static final Pattern LOGIN = Pattern.compile("(?i)\\s*(Basic|Bearer)\\s+\\S+\\s*");

    private Functions() {}

    /** Notes what is wrong with a call, as far as it can be known before it is made. */
    static void check(String function, Yaml name, Yaml with, Faults faults) {
        Map<String, Signature> added = faults.functions();
        if (added == null && !ARGUMENTS.containsKey(function)) {
            return; // it was checked when it was stored; if its feature is gone, the call fails
        }
        Map<String, Signature> others = added == null ? Map.of() : added;
        Signature polled = others.get(function);
        if (polled != null) {
            faults.allow(with, polled.all(), "a call of " + function);
            polled.required().forEach(one -> faults.require(with, one));
            return;
        }
        Set<String> known = ARGUMENTS.get(function);
        if (known == null) {
            faults.add(
                    name,
                    "'" + function + "' is no function; known are "
                            + Stream.concat(ARGUMENTS.keySet().stream(), others.keySet().stream())
                                    .sorted()
                                    .toList());
            return;
        }
        faults.allow(with, known, "a call of " + function);
        with.member("endpoint").filter(Yaml::isObject).ifPresent(endpoint -> checkEndpoint(endpoint, faults));
        with.member("headers").filter(Yaml::isObject).ifPresent(headers -> checkHeaders(headers, faults));
        faults.requireOneOf(with, "content", List.of("config", "state", "all"));
        faults.requireOneOf(with, "outcome", List.of("applied"));
        faults.requireOneOf(with, "output", List.of("content", "raw", "response"));
        faults.requireOneOf(with, "exclude-requester", List.of("true", "false"));
        faults.requireOneOf(with, "undo-if-refused", List.of("true", "false"));
        switch (function) {
            case "trimtab.get", "trimtab.call" -> List.of("target", "path").forEach(one -> faults.require(with, one));
            case "trimtab.set" ->
                faults.require(with, "operations").items().stream()
                        .filter(Yaml::isObject)
                        .forEach(operation -> checkOperation(operation, faults));
            case "trimtab.undo" -> faults.require(with, "transaction");
            case "trimtab.require" -> {
                requireEnd(with, faults);
                if (with.member("transaction").isEmpty()) {
                    faults.require(with, "condition");
                    if (with.member("places").isEmpty()) {
                        List.of("target", "path").forEach(one -> faults.require(with, one));
                    }
                } else {
                    faults.allowForNew(with, Set.of("transaction", "outcome", "within"), "a wait for a transaction");
                }
            }
            case "trimtab.approve" -> {
                requireEnd(with, faults);
                List.of("group", "question").forEach(one -> faults.require(with, one));
            }
            default -> List.of("method", "endpoint").forEach(one -> faults.require(with, one));
        }
    }

    private static void checkHeaders(Yaml headers, Faults faults) {
        headers.members().forEach((name, value) -> {
            if (name.equalsIgnoreCase("Authorization")
                    && value.text().filter(LOGIN.asMatchPredicate()).isPresent()) {
                faults.addForNew(
                        value,
                        "the header has a login, which every reader of the definition would see. Put it into credentials,"
                                + " and name them in the endpoint: authentication: {use: NAME}");
            }
        });
    }

    private static void checkEndpoint(Yaml endpoint, Faults faults) {
        faults.allow(endpoint, Set.of("uri", "authentication"), "an endpoint");
        endpoint.member("authentication").ifPresent(authentication -> {
            faults.allow(authentication, Set.of("use"), "an authentication, which only names credentials,");
            faults.require(authentication, "use");
        });
    }

    private static void checkOperation(Yaml operation, Faults faults) {
        List<String> kinds =
                OPERATIONS.stream().filter(operation.members()::containsKey).toList();
        faults.allowForNew(
                operation,
                Set.of("target", "value", "import", "create", "update", "replace", "delete", "allocate"),
                "an operation");
        faults.require(operation, "target");
        if (kinds.size() != 1) {
            faults.add(operation, "an operation has one of " + OPERATIONS + ", not " + kinds);
        } else if (!WITHOUT_VALUE.contains(kinds.getFirst())) {
            faults.require(operation, "value");
        }
    }

    private static void requireEnd(Yaml with, Faults faults) {
        if (with.member("within").isEmpty()) {
            faults.add(with, "this waits without an end; say for how long: 'within: PT1H'");
        }
    }

    /** The arguments of a call, ready to be evaluated. */
    static Template arguments(Yaml with, Faults faults) {
        Map<String, Template> arguments = new LinkedHashMap<>();
        with.members()
                .forEach((name, value) -> arguments.put(
                        name,
                        switch (name) {
                            case "endpoint" -> endpoint(value, faults);
                            case "condition" ->
                                with.members().containsKey("transaction")
                                        ? faults.template(value)
                                        : condition(value, faults);
                            default -> faults.template(value);
                        }));
        with.member("endpoint")
                .flatMap(endpoint -> endpoint.member("authentication"))
                .flatMap(authentication -> authentication.member("use"))
                .ifPresent(name -> arguments.put("credentials", faults.template(name)));
        return new Template.Members(arguments);
    }

    private static Template endpoint(Yaml endpoint, Faults faults) {
        Yaml uri = endpoint.member("uri").orElse(endpoint);
        if (faults.dialect() == Dialect.ORIGINAL || uri.text().isEmpty() || faults.isExpression(uri)) {
            return faults.template(endpoint);
        }
        var template = new UriTemplate(uri.text().get().strip());
        if (!template.isSimple()) {
            faults.addForNew(uri, "a URI template has only simple variables, such as {site}; use ${ ... } for more");
        }
        return template;
    }

    private static Template condition(Yaml condition, Faults faults) {
        Query query = faults.with(List.of("place"), () -> faults.query(condition));
        if (!faults.isExpression(condition)) {
            return new Template.Literal(condition.json());
        }
        faults.used().addAll(List.of("context", "task")); // a computed condition may use them
        return faults.dialect() == Dialect.ORIGINAL ? new Template.Computed(query) : new Template.Condition(query);
    }

    /** What a call has to do. */
    static Effect effect(String function, JsonNode with, Instant now, Dialect dialect) throws ProblemException {
        try {
            return switch (function) {
                case "trimtab.get" ->
                    new Effect.Read(
                            text(with, "target"),
                            text(with, "path"),
                            with.path("content").asText("config"));
                case "trimtab.set" -> {
                    Effect.Change change = change(with);
                    boolean hasChoices = CHOICES.stream().anyMatch(with::has)
                            || with.path("operations").valueStream().anyMatch(one -> one.has("import"));
                    yield hasChoices ? call(function, with, dialect) : change;
                }
                case "trimtab.undo" -> undo(with);
                case "trimtab.require" -> requirement(with, now, dialect);
                case "trimtab.approve" ->
                    new Effect.Approval(
                            text(with, "group"),
                            text(with, "question"),
                            now.plus(time(with, "within", dialect)),
                            flag(with, "exclude-requester"));
                case "http" -> request(with);
                default -> call(function, with, dialect);
            };
        } catch (IllegalArgumentException e) {
            throw new ProblemException(Problem.validation(function + ": " + e.getMessage()));
        }
    }

    /** {@code within} is handed on in the form that {@link Duration#parse} reads. */
    private static Effect call(String function, JsonNode with, Dialect dialect) {
        ObjectNode arguments = JsonNodeFactory.instance.objectNode().setAll((ObjectNode) with);
        if (with.has("within")) {
            arguments.put("within", time(with, "within", dialect).toString());
        }
        return new Effect.Call(function, arguments, JsonNodeFactory.instance.objectNode(), "");
    }

    private static String text(JsonNode with, String name) {
        JsonNode value = with.path(name);
        if (!value.isValueNode() || value.isNull() || value.asText().isEmpty()) {
            throw new IllegalArgumentException("'" + name + "' is no text but " + value);
        }
        return value.asText();
    }

    /** False if it is left out. Settings are texts, so those count too. */
    private static boolean flag(JsonNode with, String name) {
        String value = with.has(name) ? with.path(name).asText() : "false";
        if (!value.equals("true") && !value.equals("false")) {
            throw new IllegalArgumentException("'" + name + "' is neither true nor false but " + with.path(name));
        }
        return value.equals("true");
    }

    /** An argument that can be left out. */
    private static JsonNode object(JsonNode with, String name) {
        return with.has(name) ? with.path(name) : JsonNodeFactory.instance.objectNode();
    }

    private static Duration time(JsonNode with, String name, Dialect dialect) {
        return with.has(name) ? Durations.parse(with.path(name), dialect) : Duration.ZERO;
    }

    static Effect.Change change(JsonNode with) {
        return new Effect.Change(
                writes(with.path("operations")),
                object(with, "expected"),
                with.path("comment").asText(""),
                0,
                false,
                allowedEffects(with));
    }

    private static List<Effect.Write> writes(JsonNode operations) {
        if (!operations.isArray()) {
            throw new IllegalArgumentException("'operations' is no list");
        }
        List<Effect.Write> writes = new ArrayList<>();
        for (JsonNode operation : operations) {
            List<String> kinds = OPERATIONS.stream().filter(operation::has).toList();
            if (kinds.size() != 1) {
                throw new IllegalArgumentException("an operation has one of " + OPERATIONS + ", not " + kinds);
            }
            String kind = kinds.getFirst();
            @Nullable JsonNode value = kind.equals("delete") ? null : operation.get("value");
            if (value == null && !WITHOUT_VALUE.contains(kind)) {
                throw new IllegalArgumentException("operation '" + kind + "' has no 'value'");
            }
            writes.add(new Effect.Write(kind, text(operation, "target"), text(operation, kind), value));
        }
        return writes;
    }

    private static Effect undo(JsonNode with) {
        long transaction = transaction(with);
        if (transaction == 0) {
            throw new IllegalArgumentException("'transaction' names no transaction");
        }
        String comment = with.path("comment").asText("Undoes transaction " + transaction);
        return new Effect.Change(
                List.of(), JsonNodeFactory.instance.objectNode(), comment, transaction, false, allowedEffects(with));
    }

    /** The argument is a list of kinds, or one text with commas. */
    private static List<String> allowedEffects(JsonNode with) {
        JsonNode kinds = with.path("allow-effects");
        return (kinds.isArray() ? kinds.valueStream() : Stream.of(kinds))
                .flatMap(
                        one -> Splitter.on(',').trimResults().omitEmptyStrings().splitToStream(one.asText()))
                .toList();
    }

    /** 0 for null, which a change gives that had nothing to do. */
    private static long transaction(JsonNode with) {
        JsonNode value = with.path("transaction");
        if (!value.isNull() && value.asLong() < 1) {
            throw new IllegalArgumentException("'transaction' is no number of a transaction but " + value);
        }
        return value.asLong();
    }

    private static Effect requirement(JsonNode with, Instant now, Dialect dialect) {
        Instant until = now.plus(time(with, "within", dialect));
        if (!with.has("transaction")) {
            return new Effect.Condition(
                    places(with), text(with, "condition"), time(with, "steady-for", dialect), null, until);
        }
        if (!with.path("outcome").asText("applied").equals("applied")) {
            throw new IllegalArgumentException("'outcome' is not applied, which is the only one that can be required");
        }
        return new Effect.Outcome(transaction(with), until);
    }

    private static List<EventFilter.Place> places(JsonNode with) {
        if (!with.has("places")) {
            return List.of(new EventFilter.Place(text(with, "target"), text(with, "path")));
        }
        List<EventFilter.Place> places = new ArrayList<>();
        with.path("places")
                .forEach(place -> places.add(new EventFilter.Place(text(place, "target"), text(place, "path"))));
        if (places.isEmpty()) {
            throw new IllegalArgumentException("'places' is no list of {target, path}");
        }
        return places;
    }

    private static Effect request(JsonNode with) {
        JsonNode endpoint = with.path("endpoint");
        String uri = endpoint.isObject() ? text(endpoint, "uri") : text(with, "endpoint");
        var query = new StringBuilder();
        with.path("query")
                .properties()
                .forEach(one -> query.append(query.isEmpty() && !uri.contains("?") ? '?' : '&')
                        .append(encoded(one.getKey()))
                        .append('=')
                        .append(encoded(one.getValue().asText())));
        return new Effect.Request(
                text(with, "method").toUpperCase(java.util.Locale.ROOT),
                uri + query,
                object(with, "headers"),
                with.get("body"),
                with.path("output").asText("content"),
                with.has("credentials") ? text(with, "credentials") : null);
    }

    private static String encoded(String text) {
        return java.net.URLEncoder.encode(text, java.nio.charset.StandardCharsets.UTF_8);
    }
}

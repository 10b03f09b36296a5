package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Ascii;
import com.google.common.collect.Maps;
import dev.trimtab.api.platform.TemplateVersions;
import dev.trimtab.changes.DeferredChanges;
import dev.trimtab.changes.Part;
import dev.trimtab.changes.Written;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.transaction.Expansion;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.json.ValueReader;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.workflow.Effect;
import dev.trimtab.workflow.runtime.Configurations;
import dev.trimtab.workflow.runtime.Instances;
import dev.trimtab.workflow.runtime.StepFunction.Invocation;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Makes orders of requests. Each is tried on all its members at once, so that the last wave is not the first to be refused. */
record Orders(Kernel kernel, Subjects subjects) {
    private static final int TITLE_MAX = 200;

    /** An instance needs the rest of its room for its steps. */
    private static final int INPUT_BYTES_MAX = Instances.BYTES_MAX - (56 << 10);

    Order ofChange(Principal author, DeferredChanges.Tried tried, String policy, Consent consent) {
        Set<String> members = new TreeSet<>();
        tried.result().targets().forEach((target, change) -> {
            if (!change.isOnlyRendered()) {
                members.add(target.value());
            }
        });
        List<Order.Operation> all = tried.parts().stream()
                .filter(part -> !part.operations().isEmpty())
                .flatMap(part -> operations(part, members).stream())
                .toList();
        requireCanGoOut(tried.result());
        return order(
                        title(tried.parts(), members),
                        Order.Author.of(author, consent),
                        tried.comment(),
                        policy,
                        places(members, tried.result()),
                        all,
                        null)
                .startingNow(kernel.targets());
    }

    /** Keeps an operation as it was written, with its selector and its wildcards. */
    private List<Order.Operation> operations(Part part, Set<String> members) {
        if (part.operations().getFirst().target().equals(TargetId.SYSTEM)) {
            throw Planner.refusal(
                    "a change of system cannot go out in waves, or be verified; make it in a transaction of its own");
        }
        Written written = part.written();
        // A wave would match the skipped entries again, so an operation that skips some names the others.
        Map<String, Set<String>> byPath = part.operations().stream()
                .filter(one -> !(one instanceof Operation.Require)
                        && members.contains(one.target().value()))
                .collect(Collectors.groupingBy(
                        one -> (part.isSkipping() ? one : written.operation())
                                .path()
                                .toString(),
                        TreeMap::new,
                        Collectors.mapping(one -> one.target().value(), Collectors.toSet())));
        List<Order.Operation> all = new ArrayList<>();
        for (Operation operation : written.operations()) {
            String value = json(operation);
            byPath.forEach((at, targets) -> all.add(new Order.Operation(
                    kind(operation), at, value, targets.equals(members) ? Set.of() : targets, written.selector())));
        }
        return all;
    }

    private static String kind(Operation operation) {
        return switch (operation) {
            case Operation.Create _ -> "create";
            case Operation.Update _ -> "update";
            case Operation.Replace _ -> "replace";
            case Operation.Delete _ -> "delete";
            case Operation.Values values -> values.verb();
            case Operation.Move _ -> "move";
            case Operation.Allocate _ -> "allocate";
            case Operation.Require _ ->
                throw new IllegalArgumentException("nobody writes a condition into a deferred change");
        };
    }

    /** Returns null for a delete. gNMI's scalars get the form that their leaf's type gives them. */
    private @Nullable String json(Operation operation) {
        if (operation instanceof Operation.Move move) {
            return move.position().json();
        }
        if (operation instanceof Operation.Allocate allocate) {
            return allocate.wanted().json();
        }
        Value value = operation.value();
        if (value == null || value instanceof Value.Json) {
            return value instanceof Value.Json json ? new String(json.text(), StandardCharsets.UTF_8) : null;
        }
        LoadedModel model = kernel.targets().require(operation.target()).model();
        var at = PathResolver.resolve(model, operation.path());
        NormalizedNode node = ValueReader.read(model, at, value).node();
        if (node == null) {
            return "[]"; // the dry run has refused all but a leaf-list without values
        }
        if (Mask.isIn(node)) {
            return value instanceof Value.Sequence ? "[" + Mask.JSON + "]" : Mask.JSON;
        }
        return JsonWriter.text(at.schema(), node);
    }

    private String title(List<Part> parts, Set<String> members) {
        Written first = parts.getFirst().written();
        String path = first.operation().path().toString();
        for (String member : members) {
            path = SecretKeys.masked(
                    kernel.targets().require(new TargetId(member)).model().root(), path);
        }
        String where = Objects.requireNonNullElse(
                first.selector(), first.operation().target().value());
        return Ascii.truncate(
                        kind(first.operation()) + " " + inWords(Path.parse(path)) + " on " + where, TITLE_MAX, "...")
                + (parts.size() > 1 ? " (the first of " + parts.size() + " edits)" : "");
    }

    /** Names a place and the entries around it, such as "mtu of interface eth1". */
    static String inWords(Path path) {
        List<String> words = new ArrayList<>();
        for (PathElement element : path.elements().reversed()) {
            String name = element.name().substring(element.name().indexOf(':') + 1);
            List<String> keys = element.keys().values().stream()
                    .filter(key -> !key.equals("*"))
                    .toList();
            if (!keys.isEmpty()) {
                words.add(name + " " + String.join(" ", keys));
            } else if (!element.keys().isEmpty()) {
                words.add("each " + name);
            } else if (words.isEmpty()) {
                words.add(name);
            }
        }
        return words.isEmpty() ? "the configuration" : String.join(" of ", words);
    }

    Order ofTemplate(Principal author, Order.Template template, String policy, String comment, Consent consent) {
        TemplateVersions versions = subjects.templates();
        if (!kernel.authorizer().decide(author, Action.ADMIN, TargetId.SYSTEM).isEverything()) {
            throw new Failure.Denied("only administrators define services").asException();
        }
        if (versions.hasTwo(template.service())) {
            throw Planner.refusal("some targets have another version of service " + template.service()
                    + "; end that rollout, or delete the service's 'next'");
        }
        Set<String> members = new TreeSet<>();
        CommitResult tried = tryOut(author, versions.adopt(template.service(), template.text()));
        tried.targets().forEach((target, change) -> {
            if (!target.equals(TargetId.SYSTEM) && !change.edits().isEmpty()) {
                members.add(target.value());
            }
        });
        if (!members.isEmpty()) {
            tryOut(author, List.of(versions.give(template.service(), template.text(), members)));
        }
        if (!policy.isEmpty() && new Policy(policy(policy)).confirmWithin().isPresent()) {
            throw Planner.refusal(
                    "policy " + policy
                            + " has confirm-within, which is only for changes: a template's wave would lock the server's own configuration");
        }
        requireConsentInWaves(author, consent, tried);
        return order(
                template.service(),
                Order.Author.of(author, consent),
                comment,
                policy,
                places(members, tried),
                List.of(),
                template);
    }

    /** Without consent to overwrite, waves leave a member with drift as it is. So drift refuses a rollout only if no member would be left. */
    void requireConsentInWaves(Principal author, Consent consent, CommitResult tried) {
        Map<Boolean, List<DestructiveEffect>> byOverwriting = tried.effects().stream()
                .collect(Collectors.partitioningBy(effect -> effect.kind() == DestructiveEffect.Kind.OVERWRITE));
        boolean leavesAll = byOverwriting.getOrDefault(true, List.of()).stream()
                .map(DestructiveEffect::target)
                .collect(Collectors.toSet())
                .containsAll(tried.targets().keySet());
        kernel.transactions()
                .requireConsent(
                        author, consent, leavesAll ? tried.effects() : byOverwriting.getOrDefault(false, List.of()));
    }

    private static Map<String, Order.Place> places(Set<String> members, CommitResult tried) {
        return Maps.toMap(
                members,
                name -> Order.Place.of(
                        new TargetId(name),
                        Objects.requireNonNull(tried.targets().get(new TargetId(name)))));
    }

    private Order order(
            String title,
            Order.Author author,
            String comment,
            String policy,
            Map<String, Order.Place> places,
            List<Order.Operation> operations,
            Order.@Nullable Template template) {
        if (places.isEmpty()) {
            throw Planner.refusal("no target would change, so there is nothing to roll out");
        }

        return new Order(
                title,
                author,
                comment,
                policy,
                policy.isEmpty() ? null : policy(policy),
                places,
                operations,
                template,
                null,
                null,
                null,
                null);
    }

    private JsonNode policy(String name) {
        JsonNode entry = subjects.policy(name)
                .orElseThrow(() ->
                        new Failure.NotFound("there is no policy '" + name + "' in /system/rollouts").asException());
        if (entry.path("gate").has("condition") && !entry.at("/gate/condition").has("target")) {
            throw Planner.refusal("the condition of policy " + name + " needs a target");
        }
        try {
            var _ = new Policy(entry).closedUntil(kernel.clock().instant());
        } catch (DateTimeException e) {
            throw Planner.refusal("a window of policy " + name + " is wrong: " + e.getMessage());
        }
        var _ = new Policy(entry).health();
        return entry;
    }

    /** Makes the order of {@code rolling-change}. */
    Order ofPlaces(Invocation call) {
        JsonNode request = call.arguments().path("request");
        int bytes = request.toString().getBytes(StandardCharsets.UTF_8).length;
        if (bytes > INPUT_BYTES_MAX) {
            throw Planner.refusal("the input has " + bytes + " bytes, and an instance has room for " + INPUT_BYTES_MAX
                    + "; use 'trimtab set -l SELECTOR --rollout'");
        }
        String condition = request.at("/health/condition").textValue();
        Map<String, Order.Place> places = new LinkedHashMap<>();
        for (JsonNode one : request.path("places")) {
            String path = one.path("path").asText();
            var place = new Order.Place(
                    one.path("target").asText(),
                    path,
                    one.path("health").asText(path + request.at("/health/path").asText()),
                    null,
                    null);
            String name = place.target() + ":" + path;
            places.put(places.containsKey(name) ? name + " #" + (places.size() + 1) : name, place);
            if (condition != null) { // fails if the model has no such node
                var _ = Configurations.value(
                        call.targets().apply(place.target()), Configurations.path(place.health()), Content.ALL);
            }
        }
        var update = new Order.Operation("update", "", request.path("value").toString(), Set.of(), null);
        var order = new Order(
                "one value at " + places.size() + " paths",
                null,
                "",
                "",
                policy(call.arguments(), places.size()),
                places,
                List.of(update),
                null,
                condition,
                null,
                null,
                null);
        if (!places.isEmpty()) {
            tryOut(call.principal(), order.writes(places.keySet()));
        }
        return order.startingNow(kernel.targets());
    }

    private static JsonNode policy(JsonNode settings, int places) {
        String absent = settings.path("max-absent").asText();
        if (!absent.matches("\\d{1,6}|\\d{1,3} ?%")) {
            throw Planner.refusal("'max-absent' is neither a number nor a share such as 10%, but '" + absent + "'");
        }
        int number = Integer.parseInt(absent.replaceAll("\\D", ""));
        ObjectNode policy = JsonNodeFactory.instance
                .objectNode()
                .put("soak-time", seconds(settings, "soak"))
                .put("ready-timeout", seconds(settings, "within"))
                .put("max-absent", absent.endsWith("%") ? Math.ceilDiv(places * number, 100) : number);
        return policy;
    }

    private static double seconds(JsonNode settings, String name) {
        try {
            return Duration.parse(settings.path(name).asText()).toMillis() / 1000.0;
        } catch (DateTimeException _) {
            throw Planner.refusal("'" + name + "' is no duration such as PT5M, but " + settings.path(name));
        }
    }

    /** Makes a dry run of all waves of an order together. */
    CommitResult tryOut(Principal principal, Order order) {
        Order.Template template = order.template();
        return tryOut(
                principal,
                template == null
                        ? order.writes(order.places().keySet())
                        : subjects.templates().adopt(template.service(), template.text()));
    }

    private CommitResult tryOut(Principal principal, List<Effect.Write> writes) {
        var change = new Effect.Change(writes, JsonNodeFactory.instance.objectNode(), "", 0);
        List<Operation> operations = new Expansion(kernel.reads(), kernel.transactions(), principal)
                .ofAll(Configurations.operations(change));
        CommitResult result = kernel.transactions().commit(new Command(principal, operations).asDryRun());
        requireCanGoOut(result);
        requireCanGoBack(principal, result);
        return result;
    }

    /** A wave waits for a lock or an approval. Nothing else may be in the way. */
    static void requireCanGoOut(CommitResult result) {
        result.objections().stream()
                .filter(one -> one.check() != Check.LOCK && one.check() != Check.APPROVAL)
                .findFirst()
                .ifPresent(one -> {
                    throw Planner.refusal("this cannot go out in waves: " + one.message());
                });
    }

    private void requireCanGoBack(Principal principal, CommitResult result) {
        result.targets().forEach((target, change) -> {
            PolicyDecision undo = kernel.authorizer().decide(principal, Action.ROLLBACK, target);
            if (change.requestedEdits().stream()
                    .anyMatch(edit -> undo.access(edit.path()) == PolicyDecision.Access.NONE)) {
                throw new Failure.Denied(principal.subject() + " may not undo changes of target " + target
                                + ", so the rollout could not be rolled back")
                        .asException();
            }
        });
    }
}

package dev.trimtab.core.candidate;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.json.ValueReader;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.HeldSecrets;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.SecretLeaves;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Writes of values that the writer cannot read count as changes for the admission checks. Otherwise a write that passes would confirm a guess, and cost nothing. */
public final class UnreadableWrites {
    private UnreadableWrites() {}

    /** The places of a target at which a valid command writes a value that its principal cannot compare. */
    public static List<Path> of(Authorizer authorizer, PendingCommand pending, TargetId target, LoadedModel model) {
        Command command = pending.command();
        PolicyDecision reader = authorizer.decide(command.principal(), Action.READ, target);
        Visibility visibility = authorizer
                .visibility(reader, command.principal(), target, model.root())
                .withWriteOnly();
        List<Path> unreadable = new ArrayList<>();
        for (Operation operation : pending.operations(target)) {
            Value value = operation.value();
            if (value == null || visibility.equals(Visibility.ALL)) {
                continue;
            }
            Instance at = PathResolver.resolve(model, operation.path());
            NormalizedNode node = withSecrets(model, at, value);
            if (!reader.allows(at.path())) {
                unreadable.add(at.path());
            } else if (node != null) {
                SecretLeaves.hiddenEntries(at, node, visibility)
                        .forEach(entry -> unreadable.add(entry.instance().path()));
                SecretLeaves.in(at, node).stream()
                        .filter(secret -> !Mask.isIn(secret.node())
                                && !visibility.reveals(secret.instance().path()))
                        .forEach(secret -> unreadable.add(secret.instance().path()));
            }
        }
        return unreadable;
    }

    /** For each secret that a valid command writes, the edit that it would be if the value were the same already. */
    public static List<Edit> secretsAsUnchanged(PendingCommand pending, TargetId target, LoadedModel model) {
        return pending.operations(target).stream()
                .flatMap(operation -> secrets(model, operation, SecretLeaves::in).stream())
                .filter(secret -> !Mask.isIn(secret.node()))
                .<Edit>map(secret -> {
                    String json = JsonWriter.text(secret.instance().schema(), secret.node());
                    return new Edit.Put(secret.instance().path(), json, json);
                })
                .toList();
    }

    /** What {@code find} finds in an operation's value, if that can have secrets. */
    public static List<Match> secrets(
            LoadedModel model, Operation operation, BiFunction<Instance, NormalizedNode, List<Match>> find) {
        Value value = operation.value();
        if (value == null) {
            return List.of();
        }
        try {
            Instance at = PathResolver.resolve(model, operation.path());
            NormalizedNode node = withSecrets(model, at, value);
            return node == null ? List.of() : find.apply(at, node);
        } catch (FailureException _) {
            return List.of(); // validation refuses the operation
        }
    }

    private static @Nullable NormalizedNode withSecrets(LoadedModel model, Instance at, Value value) {
        String text = switch (value) {
            case Value.Json(byte[] json, boolean _) -> new String(json, StandardCharsets.UTF_8);
            case Value.Text(String given) -> given;
            default -> value.toString();
        };
        return at.schema().hasSecrets() || HeldSecrets.mayBeIn(at.schema(), text)
                ? ValueReader.readAnnotated(model, at, value).node()
                : null;
    }
}

package dev.trimtab.core.candidate;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.json.ValueReader;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.SecretLeaves;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import java.util.ArrayList;
import java.util.List;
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
        List<Edit> edits = new ArrayList<>();
        for (Operation operation : pending.operations(target)) {
            Value value = operation.value();
            if (value == null) {
                continue;
            }
            Instance at = PathResolver.resolve(model, operation.path());
            NormalizedNode node = withSecrets(model, at, value);
            if (node != null) {
                SecretLeaves.in(at, node).stream()
                        .filter(secret -> !Mask.isIn(secret.node()))
                        .forEach(secret -> {
                            String json = JsonWriter.text(secret.instance().schema(), secret.node());
                            edits.add(new Edit.Put(secret.instance().path(), json, json));
                        });
            }
        }
        return edits;
    }

    private static @Nullable NormalizedNode withSecrets(LoadedModel model, Instance at, Value value) {
        return at.schema().hasSecrets()
                ? ValueReader.readAnnotated(model, at, value).node()
                : null;
    }
}

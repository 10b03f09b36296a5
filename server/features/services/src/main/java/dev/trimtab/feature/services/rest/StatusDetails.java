package dev.trimtab.feature.services.rest;

import com.google.common.base.Ascii;
import dev.trimtab.claims.Claim;
import dev.trimtab.claims.ClaimIndex;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.feature.services.status.InstanceStatus;
import dev.trimtab.feature.services.status.Status;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.driver.SetAsideRecord;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.schema.LeafSetNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Says what is behind the status of an instance, as far as a principal may read it. A device's own words are never repeated. */
record StatusDetails(Kernel kernel, Principal reader, InstanceStatus status) {
    private static final int NAMED_MAX = 10;

    /** One sentence for each cause. */
    List<String> all() {
        Set<String> details = new LinkedHashSet<>();
        status.targets().forEach((target, share) -> {
            share.unremovable().stream()
                    .sorted()
                    .limit(NAMED_MAX)
                    .forEach(entry -> details.add(unremovable(target, entry.path())));
            if (share.status() == Status.REFUSED) {
                SetAsideRecord.entries(kernel.store(), target)
                        .filter(entry -> share.instances().contains(entry.instance()))
                        .forEach(entry -> refused(target, entry).ifPresent(details::add));
            }
        });
        return List.copyOf(details);
    }

    private boolean mayRead(TargetId target, Path path) {
        return kernel.authorizer().decide(reader, Action.READ, target).allows(path);
    }

    private String unremovable(TargetId target, Path entry) {
        return (mayRead(target, entry) ? entry + " of target " + target : "An entry that you may not see")
                + " stays in a list that the instance owns: it has nodes that the model does not know."
                + " Delete it on the device, then correct the target's drift.";
    }

    /** The values that the device's reason points to; or else all that came with the refused change. */
    private Optional<String> refused(TargetId target, SetAsideRecord.Entry refusal) {
        TargetSnapshot home =
                kernel.targets().require(status.instance().target()).snapshot();
        List<Path> edited =
                refusal.transactions().keySet().stream().flatMap(this::edited).toList();
        List<Match> changed = Nodes.at(home, status.instance().path()).stream()
                .flatMap(instance -> leaves(home, instance))
                .filter(leaf -> mayRead(home.target(), leaf.instance().path())
                        && edited.stream()
                                .anyMatch(edit -> Nodes.isWithin(leaf.instance().path(), edit)))
                .toList();
        Set<String> blamed = blamed(target, refusal);
        List<Match> named = changed.stream()
                .filter(leaf ->
                        values(leaf).anyMatch(value -> blamed.contains(value) || mentions(refusal.reason(), value)))
                .toList();
        if (!named.isEmpty()) {
            return Optional.of("A device's refusal points to " + text(named) + ".");
        }
        return changed.isEmpty()
                ? Optional.empty()
                : Optional.of("A device has refused the change that set " + text(changed) + ".");
    }

    private Stream<Path> edited(long transaction) {
        try {
            TargetChange change = History.find(transaction, kernel.store())
                    .targets()
                    .get(status.instance().target());
            return change == null ? Stream.empty() : change.edits().stream().map(Edit::path);
        } catch (FailureException _) {
            return Stream.of(Path.ROOT); // the history no longer has it
        }
    }

    /** Keys say where a value is, and devices name them in any path. */
    private static Stream<Match> leaves(TargetSnapshot home, Match node) {
        SchemaNode schema = node.instance().schema();
        return Nodes.isValue(schema)
                ? Stream.of(node).filter(_ -> !schema.isKey() && schema.kind() != SchemaNode.Kind.ANYDATA)
                : Nodes.below(home, node.instance()).stream().flatMap(child -> leaves(home, child));
    }

    /** None of a secret. */
    private static Stream<String> values(Match leaf) {
        SchemaNode schema = leaf.instance().schema();
        Stream<? extends NormalizedNode> nodes =
                leaf.node() instanceof LeafSetNode<?> all ? all.body().stream() : Stream.of(leaf.node());
        return nodes.filter(_ -> !leaf.isSecret()).map(node -> schema.type().canonical(node.body()));
    }

    /** What the instance has made of the leaves that the reason names. */
    private Set<String> blamed(TargetId target, SetAsideRecord.Entry refusal) {
        return new ClaimIndex(kernel.transactions())
                .of(kernel.targets().require(target).snapshot()).all().stream()
                        .filter(claim -> claim.by().instance().equals(refusal.instance())
                                && !claim.value().isEmpty()
                                && mentions(
                                        refusal.reason(), claim.node().name().substring(1)))
                        .map(Claim::value)
                        .collect(Collectors.toSet());
    }

    /** As a word of its own, and not as a key in a path. */
    private static boolean mentions(String reason, String word) {
        return !word.isEmpty()
                && Pattern.compile("(?<![\\w.-])" + Pattern.quote(word) + "(?![\\w-]|\\.\\w|['\"]?])")
                        .matcher(reason)
                        .find();
    }

    private String text(List<Match> leaves) {
        int start = status.instance().entry().length() + 1;
        return leaves.stream()
                .map(leaf -> leaf.instance().path().toString().substring(start)
                        + (leaf.isSecret()
                                ? ""
                                : " = " + Ascii.truncate(values(leaf).collect(Collectors.joining(" ")), 80, "...")))
                .sorted()
                .limit(NAMED_MAX)
                .collect(Collectors.joining(
                        ", ", "", leaves.size() > NAMED_MAX ? " and " + (leaves.size() - NAMED_MAX) + " more" : ""));
    }
}

package dev.trimtab.api.rest.transaction;

import dev.trimtab.access.identity.People;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.engine.schema.Annotations;
import dev.trimtab.model.TargetId;
import dev.trimtab.reviews.changerequest.ChangeRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Warns of a request that none of the server's own users can approve. Users of an identity provider are not known here. */
public record ApproverWarnings(People people, Authorizer authorizer) {

    /**
     * One warning for each set of approver groups that is still needed and has no member who sees the request.
     *
     * @param shown the difference as the caller sees it; the real one would tell an author whether a guess was right
     */
    List<String> of(ChangeRequest request, Map<TargetId, TargetChange> shown) {
        return request.missing().stream()
                .map(rule -> request.needs().getOrDefault(rule, Set.of()))
                .distinct()
                .flatMap(groups -> warning(request, groups, shown).stream())
                .toList();
    }

    private Optional<String> warning(ChangeRequest request, Set<String> groups, Map<TargetId, TargetChange> shown) {
        String names = String.join(" or ", new TreeSet<>(groups));
        Optional<List<String>> fewest = people.members(groups).stream()
                .filter(member -> !member.subject().equals(request.author()))
                .map(member -> missingGroups(member, groups, request, shown))
                .min(Comparator.comparingInt(List::size));
        if (fewest.isEmpty()) {
            return Optional.of("No second person is known in " + names
                    + ". An administrator has to add one, unless your identity provider does.");
        }
        return fewest.filter(missing -> !missing.isEmpty())
                .map(missing -> "No known approver in " + names
                        + " may read all of this change, so none of them sees the request."
                        + " An administrator can add them to " + String.join(" and ", missing) + ".");
    }

    /** The groups that would let a member read the rest, under the built-in policy. */
    private List<String> missingGroups(
            Principal member, Set<String> groups, ChangeRequest request, Map<TargetId, TargetChange> shown) {
        List<String> missing = new ArrayList<>();
        for (String name : request.targets()) {
            var target = new TargetId(name);
            if (reads(member, target, shown.get(target))) {
                continue;
            }
            if (target.equals(TargetId.SYSTEM)) {
                missing.add("reader (which reads the server's settings and all targets)");
                continue;
            }
            String reader = "reader@" + name;
            if (!member.groups().contains(reader) && !member.groups().contains("reader")) {
                missing.add(reader);
            }
            if (!reads(new Principal(member.subject(), Set.of(reader), member.method()), target, shown.get(target))) {
                missing.add("subscriber-data@" + name);
            }
        }
        if (groups.stream()
                .filter(member.groups()::contains)
                .noneMatch(group -> request.outputsFor(group).stream()
                        .allMatch(target -> shown.containsKey(target)
                                ? reads(member, target, shown.get(target))
                                : authorizer.decide(member, Action.READ, target).allowsAnything()))) {
            missing.add("the readers of the targets that the service writes");
        }
        return missing;
    }

    private boolean reads(Principal member, TargetId target, @Nullable TargetChange change) {
        PolicyDecision decision = authorizer.decide(member, Action.READ, target);
        if (change == null || change.migrated().isPresent()) {
            return decision.isEverything();
        }
        return decision.allowsAnything()
                && change.edits().stream().allMatch(edit -> decision.allows(Annotations.governed(edit.path())));
    }
}

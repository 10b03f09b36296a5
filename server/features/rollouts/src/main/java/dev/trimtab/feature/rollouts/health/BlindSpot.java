package dev.trimtab.feature.rollouts.health;

import dev.trimtab.engine.tree.Edit;
import dev.trimtab.feature.rollouts.health.Snapshot.Kind;
import dev.trimtab.model.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Something that a change touches at a target, and that nothing watches.
 *
 * @param part a path of the model; empty for the right to write, {@link #CHANGE} for the change itself, and {@link #SESSIONS} for devices
 *     that have not tried it
 */
public record BlindSpot(String target, String part) {
    static final String CHANGE = "change";
    static final String SESSIONS = "sessions";

    /** Matches the names of nodes with access rules, in a path or in JSON. */
    private static final Pattern ACCESS_RULES = Pattern.compile(
            "[/:\"](aaa|nacm|authorization|login|users?|user-?names?|user-groups?|accounts?|roles?|grpc-servers?)([/\\[]|\":|$)");

    /** Finds them by what worked before the change, and by the probes that have had an answer since. */
    static List<BlindSpot> of(Changes changes, Snapshot baseline, Snapshot now) {
        List<BlindSpot> all = new ArrayList<>();
        changes.byTarget().forEach((target, edits) -> {
            if (baseline.gaps().contains(new Snapshot.Gap(target, Snapshot.THROTTLED))) {
                return; // no change begins with such a baseline, and the next one may watch all of it
            }
            Set<Path> scopes = scopes(baseline, target);
            edits.stream()
                    .flatMap(edit -> unwatchedPart(edit.path(), scopes))
                    .distinct()
                    .forEach(part -> all.add(new BlindSpot(target, part.toString())));
            boolean isProbed = !baseline.items(target, HealthGate.WRITE).isEmpty()
                    && !now.items(target, HealthGate.WRITE).isEmpty();
            if (!isProbed
                    && !baseline.items(target, HealthGate.LOGIN).isEmpty()
                    && edits.stream().anyMatch(BlindSpot::touchesAccessRules)) {
                all.add(new BlindSpot(target, ""));
            }
        });
        now.gaps().stream()
                .filter(gap -> gap.text().equals(Snapshot.UNREAD_CHANGE))
                .forEach(gap -> all.add(new BlindSpot(gap.target(), CHANGE)));
        now.gaps().stream()
                .filter(gap -> gap.text().equals(Snapshot.OLD_SESSIONS))
                .forEach(gap -> all.add(new BlindSpot(gap.target(), SESSIONS)));
        return all;
    }

    private static Set<Path> scopes(Snapshot baseline, String target) {
        return baseline.checks(target).values().stream()
                .filter(check -> check.kind() != Kind.FAULTS && !check.source().isEmpty())
                .flatMap(check -> {
                    boolean isInProtocol =
                            Changes.scope(Path.parse(check.source())).elements().size() > 1;
                    return check.items().keySet().stream().limit(isInProtocol ? Long.MAX_VALUE : 1);
                })
                .map(entry -> Changes.scope(Path.parse(entry)))
                .collect(Collectors.toSet());
    }

    /** The outermost node around an edit in which nothing is watched. */
    private static Stream<Path> unwatchedPart(Path edit, Set<Path> scopes) {
        if (scopes.stream().anyMatch(scope -> Changes.covers(scope, edit))) {
            return Stream.empty();
        }
        return IntStream.rangeClosed(1, edit.elements().size())
                .mapToObj(depth -> depth == 1
                        ? Changes.top(edit)
                        : new Path(edit.elements().subList(0, depth)))
                .filter(node -> scopes.stream().noneMatch(scope -> Changes.covers(node, scope)))
                .limit(1);
    }

    private static boolean touchesAccessRules(Edit edit) {
        String json = edit instanceof Edit.Put put ? put.json() : edit.before();
        return Stream.of(edit.path().toString(), String.valueOf(json))
                .anyMatch(text -> ACCESS_RULES.matcher(text).find());
    }
}

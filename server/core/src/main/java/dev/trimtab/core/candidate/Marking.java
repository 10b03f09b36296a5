package dev.trimtab.core.candidate;

import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import com.google.common.collect.Streams;
import dev.trimtab.core.target.catalog.ModelCatalog;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.MarkedSecrets;
import dev.trimtab.engine.schema.SecretPaths;
import dev.trimtab.model.Violation;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A change of what a model's settings make secret.
 *
 * @param known the paths that the model has already, or inherits from another version
 */
record Marking(LoadedModel model, SecretPaths known, MarkedSecrets before, MarkedSecrets after) {

    private static final int LISTED_MAX = 20;
    private static final int NAMED_MAX = 4;

    /** A mistyped path would hide nothing. It is enough that one of the model's other versions has the node. */
    Stream<Violation> violations(List<LoadedModel> versions) {
        SecretPaths paths = after.settings();
        return Stream.concat(
                        violations("secret-path", Sets.difference(paths.secret(), known.secret())),
                        violations("public-path", Sets.difference(paths.open(), known.open())))
                .filter(one -> versions.stream()
                        .allMatch(other -> SecretPaths.find(other.root(), String.valueOf(one.value()))
                                .isEmpty()));
    }

    private Stream<Violation> violations(String setting, Set<String> paths) {
        return unmatched(paths)
                .map(path -> new Violation(
                        ModelCatalog.entry(model.id()).child(setting),
                        "secret",
                        path,
                        "the model has no node " + path,
                        null));
    }

    private Stream<String> unmatched(Set<String> paths) {
        return paths.stream()
                .filter(path -> SecretPaths.find(model.root(), path).isEmpty())
                .sorted();
    }

    /** What its author is told. */
    Stream<String> notices() {
        return Streams.concat(
                before.equals(MarkedSecrets.NONE)
                        ? counted()
                        : listed("these leaves become secret", after.beyond(before)),
                listed(
                        "these leaves below a public path stay secret, because a secret path marks them or they repeat a secret",
                        stillSecret()),
                listed("these leaves become readable, also in the history", before.beyond(after)),
                listed(
                        "these secret paths of another version name no node in this one",
                        unmatched(after.settings().secret()).toList()));
    }

    /** Of a new model. A vendor's has hundreds, so only a few are named. */
    private Stream<String> counted() {
        int count = after.leaves().size();
        return count == 0
                ? Stream.empty()
                : Stream.of("model " + model.id() + ": "
                        + (count == 1 ? "1 leaf is taken for a secret" : count + " leaves are taken for secrets")
                        + (count <= NAMED_MAX ? ": " + String.join(", ", after.beyond(before)) : "")
                        + "; 'trimtab models show " + model.id().name() + " "
                        + model.id().version() + "' lists them");
    }

    private List<String> stillSecret() {
        return Sets.difference(after.settings().open(), known.open()).stream()
                .flatMap(path -> SecretPaths.find(model.root(), path + "/...").stream())
                .filter(after.leaves()::contains)
                .map(Object::toString)
                .distinct()
                .sorted()
                .toList();
    }

    private Stream<String> listed(String what, List<String> paths) {
        String more = paths.size() > LISTED_MAX
                ? " and " + (paths.size() - LISTED_MAX) + " more; 'trimtab models show' lists the secret ones"
                : "";
        return paths.isEmpty()
                ? Stream.empty()
                : Stream.of("model " + model.id() + ": " + what + ": "
                        + String.join(", ", Iterables.limit(paths, LISTED_MAX)) + more);
    }
}

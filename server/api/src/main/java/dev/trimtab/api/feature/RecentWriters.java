package dev.trimtab.api.feature;

import static dev.trimtab.engine.json.Jackson.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.RulePaths;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.log.history.HistoryFilter;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.Annotations;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Names the accounts that have lately written a path which a migration takes away. Refuses nothing. */
record RecentWriters(History history, InstantSource clock) implements AdmissionCheck {
    private static final Duration LATELY = Duration.ofDays(30);
    private static final int PAGES_MAX = 10;
    private static final int NAMED_MAX = 20;

    @Override
    public Check place() {
        return Check.RULE_PATHS;
    }

    @Override
    public Verdict check(Write write) {
        return Verdict.ALLOW;
    }

    @Override
    public List<String> disturbedBy(Principal reader, TargetSnapshot target, LoadedModel next) {
        var filter = new HistoryFilter(
                Optional.of(target.target()), Path.ROOT, "", clock.instant().minus(LATELY), Instant.MAX);
        SetMultimap<String, Path> written = HashMultimap.create();
        OptionalLong before = OptionalLong.of(Long.MAX_VALUE);
        for (int i = 0; i < PAGES_MAX && before.isPresent(); i++) {
            History.Page page = history.pageWithEdits(reader, filter, before.getAsLong(), History.PAGE_MAX);
            for (History.Entry entry : page.entries()) {
                TargetChange change = entry.transaction().targets().get(target.target());
                if (change != null
                        && change.migrated().isEmpty()
                        && change.model().equals(target.model().id())) {
                    Set<Path> own = written.get(entry.transaction().principal());
                    change.requestedEdits().forEach(edit -> addNodes(edit, own));
                }
            }
            before = page.next();
        }
        List<String> warnings = new ArrayList<>();
        new TreeSet<>(written.keySet()).forEach(account -> {
            List<Path> gone = RulePaths.onlyIn(target.model(), next, written.get(account));
            if (!gone.isEmpty()) {
                warnings.add("In the last 30 days, " + account + " has written "
                        + gone.stream().limit(NAMED_MAX).map(Path::toString).collect(Collectors.joining(", "))
                        + ", which " + next.id() + " lacks.");
            }
        });
        if (before.isPresent()) {
            warnings.add("Only the newest transactions were searched for accounts that write paths which " + next.id()
                    + " lacks.");
        }
        return warnings;
    }

    private static void addNodes(Edit edit, Set<Path> into) {
        into.add(withoutKeys(Annotations.governed(edit.path())));
        if (edit instanceof Edit.Put put && !Annotations.isAt(put.path())) {
            try {
                addMembers(JSON.readTree(put.json()), withoutKeys(put.path()), into);
            } catch (JsonProcessingException e) {
                throw new IllegalStateException("our own JSON cannot be read", e);
            }
        }
    }

    /** The history's values may have masks, which do not fit the model, so only their names are read. */
    private static void addMembers(JsonNode value, Path at, Set<Path> into) {
        if (value.isArray()) {
            value.forEach(entry -> addMembers(entry, at, into));
        }
        value.forEachEntry((name, member) -> {
            if (!name.startsWith(Annotations.NAME)) {
                Path child = at.child(name.substring(name.indexOf(':') + 1));
                into.add(child);
                addMembers(member, child, into);
            }
        });
    }

    private static Path withoutKeys(Path path) {
        return new Path(path.elements().stream()
                .map(element -> new PathElement(element.name()))
                .toList());
    }
}

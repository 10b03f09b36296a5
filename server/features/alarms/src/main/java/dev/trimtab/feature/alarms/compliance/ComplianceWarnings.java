package dev.trimtab.feature.alarms.compliance;

import com.google.common.collect.Sets;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.SnapshotChange;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.list.RowQuestion;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Warns of the violations that a dry run would add. It asks no device, and refuses nothing. Thread-safe. */
public record ComplianceWarnings(ReadService reads, Supplier<List<ComplianceRule>> rules, InstantSource clock)
        implements AdmissionCheck {
    /** No further target is checked after this time. */
    private static final Duration TIME_MAX = Duration.ofSeconds(2);

    @Override
    public Check place() {
        return Check.SETTINGS;
    }

    @Override
    public Verdict check(Write write) {
        return Verdict.ALLOW;
    }

    @Override
    public boolean watches(TargetId target) {
        return rules.get().stream().anyMatch(rule -> rule.selection().targets().contains(target.value()));
    }

    @Override
    public List<String> breaches(Principal reader, List<SnapshotChange> changes) {
        Instant end = clock.instant().plus(TIME_MAX);
        List<String> warnings = new ArrayList<>();
        List<String> unchecked = new ArrayList<>();
        for (ComplianceRule rule : ComplianceRule.visibleTo(reader, reads, rules.get())) {
            RowQuestion question = rule.question();
            SortedMap<TargetId, List<String>> found = new TreeMap<>();
            for (SnapshotChange change : changes) {
                TargetId target = change.before().target();
                if (!rule.selection().targets().contains(target.value())
                        || !reads.authorizer()
                                .decide(reader, Action.READ, target)
                                .allowsAnything()) {
                    continue;
                }
                if (clock.instant().isAfter(end)) {
                    unchecked.add(rule.name());
                    break;
                }
                List<String> added = added(reader, question, change);
                if (!added.isEmpty()) {
                    found.put(target, added);
                }
            }
            if (!found.isEmpty()) {
                warnings.add(sentence(rule, found));
            }
        }
        if (!unchecked.isEmpty()) {
            warnings.add("there was no time to check all targets against the compliance rules "
                    + String.join(", ", unchecked));
        }
        return warnings;
    }

    /** The paths that match afterwards, and did not before. */
    private List<String> added(Principal reader, RowQuestion question, SnapshotChange change) {
        Set<String> after = matches(reader, question, change.after());
        return after.isEmpty()
                ? List.of()
                : List.copyOf(Sets.difference(after, matches(reader, question, change.before())));
    }

    private Set<String> matches(Principal reader, RowQuestion question, TargetSnapshot configuration) {
        return reads.with(reader, configuration).stream()
                .flatMap(visible -> question.ask(visible).rows().stream())
                .map(RowQuestion.Row::path)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String sentence(ComplianceRule rule, SortedMap<TargetId, List<String>> found) {
        int places = found.values().stream().mapToInt(List::size).sum();
        return "this would break the compliance rule " + rule.name() + " at "
                + (places == 1
                        ? ""
                        : places + " places" + (found.size() == 1 ? "" : " of " + found.size() + " targets")
                                + ", such as ")
                + found.firstEntry().getValue().getFirst() + " of " + found.firstKey();
    }
}

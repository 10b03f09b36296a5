package dev.trimtab.feature.alarms.compliance;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.feed.Binds;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.read.AnswerSource;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.target.TargetLabels;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.feature.alarms.list.AlarmTree;
import dev.trimtab.feature.alarms.list.Selection;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.list.RowQuestion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** An entry of {@code /system/alarms/compliance-rule}. */
public record ComplianceRule(
        String name, Selection selection, String path, String filter, String fields, boolean devices, boolean archive) {
    @Binds
    static ComplianceRule of(
            String name, String selector, String path, String filter, String fields, boolean devices, boolean archive) {
        return new ComplianceRule(name, new Selection(selector, Set.of()), path, filter, fields, devices, archive);
    }

    public ComplianceRule in(TargetLabels labels) {
        return new ComplianceRule(name, selection.in(labels), path, filter, fields, devices, archive);
    }

    /** Returns the rules that a principal may read. */
    static List<ComplianceRule> visibleTo(Principal reader, ReadService reads, List<ComplianceRule> rules) {
        return rules.isEmpty()
                ? rules
                : reads.find(reader, Action.READ, TargetId.SYSTEM).stream()
                        .flatMap(system -> rules.stream()
                                .filter(rule -> system.visibility().seesAllOf(rule.entry())))
                        .toList();
    }

    /** Returns the rule's path in {@code system}. */
    public Path entry() {
        return AlarmTree.ALARMS.child(new PathElement("compliance-rule", Map.of("name", name)));
    }

    /** Changes with its question, since the violations of another question begin anew. */
    String digest() {
        return Violations.digest(
                name + "\n" + path + "\n" + filter + (devices ? "\ndevices" : "") + (archive ? "\narchive" : ""));
    }

    AnswerSource.From from() {
        if (archive) {
            return AnswerSource.From.ARCHIVE;
        }
        return devices ? AnswerSource.From.LAST_READ : AnswerSource.From.STORE;
    }

    /** Returns the paths of a target's state that the rule reads. */
    public Stream<Path> stateOf(TargetView view) {
        try {
            return selection.targets().contains(view.snapshot().target().value())
                    ? question().decidingState(view.model()).stream()
                    : Stream.empty();
        } catch (FailureException _) {
            return Stream.empty(); // its own alarm says what is wrong with it
        }
    }

    RowQuestion question() {
        return RowQuestion.ofRule(path, filter, fields);
    }

    /** Whether it fits a model only as a stored rule, because a leaf of it has been marked. */
    public boolean usesSecretOf(LoadedModel model) {
        try {
            return new RowQuestion(path, filter, fields).misfit(model).isPresent()
                    && question().misfit(model).isEmpty();
        } catch (FailureException _) {
            return false; // its own alarm says what is wrong with it
        }
    }

    /** Why it fits none of these models; empty if it fits one, or there is none. */
    public Optional<String> problem(Stream<LoadedModel> models) {
        try {
            var question = new RowQuestion(path, filter, fields);
            models.forEach(question::misfit);
            return question.misfitOfAll();
        } catch (FailureException e) {
            return Optional.of(e.failure().message());
        }
    }
}

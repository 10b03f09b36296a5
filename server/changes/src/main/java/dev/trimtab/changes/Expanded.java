package dev.trimtab.changes;

import com.google.common.collect.Sets;
import dev.trimtab.core.command.Mistake;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.target.Selector;
import dev.trimtab.core.transaction.Expansion;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.service.PriorImports;
import dev.trimtab.southbound.service.SmallEdits;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Written operations as plain ones. Source: ADR 121.
 *
 * @param isExpanded whether an operation has a selector, or a wildcard that was resolved
 * @param warnings of labels that no target has, and of what is skipped
 * @param patterns the edits of leaf-lists that have wildcards, for each of their targets
 */
record Expanded(List<Part> parts, boolean isExpanded, List<String> warnings, List<Operation> patterns) {
    /** Takes operations that name their targets, and leaves their wildcards as they are. */
    static Expanded asWritten(List<Written> written) {
        return new Expanded(
                written.stream()
                        .map(one -> new Part(one, one.operations(), false))
                        .toList(),
                false,
                List.of(),
                List.of());
    }

    static Expanded of(List<Written> written, Expansion expansion) {
        List<Part> parts = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        List<Operation> patterns = new ArrayList<>();
        for (Written one : written) {
            parts.add(
                    new Part(one, matches(one) ? expand(one, expansion, warnings, patterns) : one.operations(), false));
        }
        warnings.addAll(0, expansion.warnings());
        return new Expanded(parts, written.stream().anyMatch(Expanded::matches), warnings, patterns);
    }

    private static boolean matches(Written one) {
        return one.selector() != null || Expansion.hasWildcard(one.operation());
    }

    private static List<Operation> expand(
            Written written, Expansion expansion, List<String> warnings, List<Operation> patterns) {
        Operation operation = written.operation();
        Expansion.refusePatterns(operation.path());
        String selector = written.selector();
        List<TargetId> targets =
                selector == null ? List.of(operation.target()) : expansion.select(Selector.parse(selector));
        if (operation instanceof Operation.Values && Expansion.hasWildcard(operation)) {
            targets.forEach(target -> patterns.add(operation.at(target, operation.path())));
        }
        List<Operation> all = expand(operation, targets, expansion, warnings);
        written.operations().stream()
                .skip(1)
                .forEach(move -> all.addAll(expand(move, targets, expansion, new ArrayList<>())));
        return all;
    }

    private static List<Operation> expand(
            Operation operation, List<TargetId> targets, Expansion expansion, List<String> warnings) {
        List<Operation> all = new ArrayList<>();
        List<TargetId> unmatched = new ArrayList<>();
        for (TargetId target : targets) {
            if (!all.addAll(expansion.of(operation.at(target, operation.path())))) {
                unmatched.add(target);
            }
        }
        if (!unmatched.isEmpty()) {
            String sentence = operation.path()
                    + (operation instanceof Operation.Values ? " matches no imported leaf-list" : " matches no entry")
                    + " in target " + unmatched.getFirst();
            if (all.isEmpty()) {
                throw new Failure.NotFound(
                                sentence + (unmatched.size() > 1 ? " and " + (unmatched.size() - 1) + " more" : ""))
                        .asException();
            }
            warnings.add(sentence
                    + unmatched.stream().skip(1).map(target -> ", " + target).collect(Collectors.joining()));
        }
        return all;
    }

    /** The plain operations, in their order. */
    List<Operation> all() {
        return Part.all(parts);
    }

    /** Selects the plain operations that the chosen written ones have led to. */
    Predicate<Operation> from(Predicate<Written> chosen) {
        Set<Operation> all = Sets.newIdentityHashSet();
        parts.stream().filter(part -> chosen.test(part.written())).forEach(part -> all.addAll(part.operations()));
        return all::contains;
    }

    /** Its operations, after those of a draft. */
    SmallEdits edits(List<Operation> drafts) {
        return new SmallEdits(
                Stream.concat(drafts.stream(), all().stream()).toList(),
                from(Written::imports),
                from(one -> one.selector() != null),
                from(one -> one.onlyExisting() || (isExpanded && Expansion.hasWildcard(one.operation()))),
                patterns);
    }

    /** Returns these operations without what a plan skips, and with its warnings. They are refused if nothing is left. */
    Expanded after(PriorImports.Plan plan) {
        if (plan.remarks().isEmpty()) {
            return this;
        }
        List<Part> rest =
                parts.stream().map(part -> part.without(plan.skipped())).toList();
        if (Part.all(rest).isEmpty()) {
            throw new Failure.FailedPrecondition(String.join("; ", plan.warnings())).asException();
        }
        return new Expanded(
                rest,
                isExpanded,
                Stream.concat(warnings.stream(), plan.warnings().stream()).toList(),
                patterns);
    }

    /**
     * Returns mistakes by the numbers of the written operations.
     *
     * @param before the number of operations that came before these in the command
     */
    List<RefusedEditsException.Blame> blame(List<Mistake> mistakes, int before) {
        List<Operation> operations = all();
        List<Integer> numbers = parts.stream()
                .flatMap(part ->
                        part.operations().stream().map(_ -> part.written().number()))
                .toList();
        List<RefusedEditsException.Blame> blames = new ArrayList<>();
        for (Mistake mistake : mistakes) {
            int index = mistake.operation() - before - 1;
            Operation operation = index < 0 ? null : operations.get(index);
            // The condition before an expanded operation is refused with it, which says nothing new.
            if (!(operation instanceof Operation.Require && mistake.failure() instanceof Failure.Denied)) {
                blames.add(new RefusedEditsException.Blame(
                        mistake.numbered(_ -> index < 0 ? 0 : numbers.get(index)),
                        operation == null ? null : operation.path()));
            }
        }
        return blames;
    }
}

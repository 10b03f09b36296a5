package dev.trimtab.core.transaction;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.candidate.PendingCommand;
import dev.trimtab.core.candidate.Step;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Mistake;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Periodic;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.tree.CanonicalTree;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.model.Violation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Makes stored values canonical (RFC 6991) at the start of a server, with one transaction that shows in the history. Finds nothing
 * to do at later starts. Source: docs/adr/0039.
 */
public final class Canonicalization {
    private static final Principal SERVER = new Principal("upgrade", Set.of(), "configuration").as(Source.UPGRADE);
    private static final String COMMENT = "values in canonical form (RFC 6991)";
    /** Commits per target. Each refusal names up to 100 violations, whose values are then kept. */
    private static final int ATTEMPTS_MAX = 20;

    private static final int PATHS_SHOWN_MAX = 100;

    private final TransactionService transactions;
    private final Consumer<String> report;
    private final Map<TargetId, Conversion> conversions = new TreeMap<>();

    private static final class Conversion {
        private final TargetSnapshot present;
        private final CanonicalTree tree;
        private int attempts;

        private Conversion(TargetSnapshot present) {
            this.present = present;
            this.tree = CanonicalTree.of(present.model(), present.root());
        }
    }

    private Canonicalization(TransactionService transactions, Consumer<String> report) {
        this.transactions = transactions;
        this.report = report;
    }

    /**
     * Converts all targets. One that cannot be converted stays as it is, and is tried again at the next start.
     *
     * @param report gets sentences for the operator: what was changed, and what was kept. They have paths, and no values but keys
     */
    public static void run(TransactionService transactions, Targets targets, Consumer<String> report) {
        run(transactions, targets.all(), report);
    }

    /** Converts the targets whose model is being loaded now, each when it is there. Ask before {@link #run}. */
    public static Optional<Controller> ofLoading(
            TransactionService transactions, Targets targets, Consumer<String> report) {
        List<TargetId> left = new ArrayList<>(targets.loading());
        if (left.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Periodic.onLeader("canonical-values", Duration.ofSeconds(2), () -> {
            List<TargetId> loaded = new ArrayList<>(left);
            loaded.removeAll(targets.loading());
            run(
                    transactions,
                    loaded.stream()
                            .map(targets::findLoaded)
                            .flatMap(Optional::stream)
                            .toList(),
                    report);
            left.removeAll(loaded);
        }));
    }

    private static void run(TransactionService transactions, List<TargetView> views, Consumer<String> report) {
        var run = new Canonicalization(transactions, report);
        views.forEach(view -> run.conversions.put(view.snapshot().target(), new Conversion(view.snapshot())));
        while (!run.commit()) {
            // A target was refused, and has been adjusted or left out.
        }
        run.conversions.forEach(run::reportKept);
    }

    private boolean commit() {
        Map<TargetId, Conversion> changing = new TreeMap<>(conversions);
        changing.values().removeIf(conversion -> conversion.tree.changed() == 0);
        if (changing.isEmpty()) {
            return true;
        }
        try {
            long index = commit(changing).index();
            int values = changing.values().stream()
                    .mapToInt(conversion -> conversion.tree.changed())
                    .sum();
            report.accept("transaction " + index + " gave " + values + " stored values of " + changing.keySet()
                    + " their canonical form (RFC 6991)");
            return true;
        } catch (MistakesException e) {
            Mistake first = e.mistakes().getFirst();
            refused(first.target(), e.mistakes(), first.failure());
        } catch (FailureException e) {
            changing.keySet().forEach(target -> leaveOut(target, e.failure()));
        }
        return false;
    }

    private CommitResult commit(Map<TargetId, Conversion> changing) {
        List<Operation> operations = new ArrayList<>();
        Map<TargetId, PendingCommand.DecodedSteps> decoded = new TreeMap<>();
        changing.forEach((target, conversion) -> {
            // The step has the value; decoding it from text would refuse the spellings that are kept.
            var operation = new Operation.Replace(target, Path.ROOT, new Value.Text(""));
            Instance root = Instance.root(conversion.present.model());
            Step step = new Step.Write(operation, root, conversion.tree.root(), List.of());
            operations.add(operation);
            decoded.put(target, new PendingCommand.DecodedSteps(conversion.present.model(), List.of(step)));
        });
        var expected = changing.values().stream()
                .collect(Collectors.toMap(each -> each.present.target(), each -> each.present.revision()));
        return transactions.commitDecoded(new Command(SERVER, operations, COMMENT, "", expected, false), decoded);
    }

    private void refused(TargetId target, List<Mistake> mistakes, Failure failure) {
        List<Path> places = new ArrayList<>();
        for (Mistake mistake : mistakes) {
            if (mistake.target().equals(target) && mistake.failure() instanceof Failure.Invalid invalid) {
                invalid.violations().stream().map(Violation::path).forEach(places::add);
            }
        }
        Conversion conversion = conversions.get(target);
        if (conversion == null) {
            List.copyOf(conversions.keySet()).forEach(each -> leaveOut(each, failure));
        } else if (++conversion.attempts == ATTEMPTS_MAX || !conversion.tree.keepAt(places)) {
            leaveOut(target, failure);
        }
    }

    /** The message of a violation may show a secret, so only its rule and its path are reported. */
    private void leaveOut(TargetId target, Failure failure) {
        conversions.remove(target);
        String reason = failure instanceof Failure.Invalid invalid
                ? invalid.violations().stream()
                        .map(violation -> "'" + violation.rule() + "' would fail at " + violation.path())
                        .collect(Collectors.joining(", "))
                : failure.message();
        report.accept(
                "warning: the values of target " + target + " keep their spelling until the next start: " + reason);
    }

    private void reportKept(TargetId target, Conversion conversion) {
        List<Path> kept = conversion.tree.kept();
        kept.stream()
                .limit(PATHS_SHOWN_MAX)
                .forEach(path -> report.accept("warning: " + path + " of target " + target
                        + " keeps its spelling, because the canonical form would collide with another value or break a"
                        + " constraint; delete or change one of them"));
        if (kept.size() > PATHS_SHOWN_MAX) {
            report.accept("warning: " + (kept.size() - PATHS_SHOWN_MAX) + " more values of target " + target
                    + " keep their spelling");
        }
    }
}

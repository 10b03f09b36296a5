package dev.trimtab.southbound.check;

import static dev.trimtab.southbound.check.Judge.require;

import dev.trimtab.core.target.ConnectionSettings.Drift.Policy;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The rules for the work of colleagues, and for the entries that are the server's as a whole.
 *
 * @param unasked the transactions without consent
 * @param own the configured entries that the device lacked before, or that were imported
 */
record ConsentRules(Set<Integer> unasked, Set<String> own) {
    static final ConsentRules INITIAL = new ConsentRules(Set.of(), Set.of());

    /** Judges one step, and returns the rules for the next one. */
    ConsentRules judge(Round round) {
        Set<Integer> numbers = new TreeSet<>(unasked);
        if (round.step().kind() == Step.Kind.UNASKED) {
            numbers.add(round.after().transactions());
        }
        if (!round.isIgnored()) {
            round.had().differences(round.has()).forEach(node -> judgeLoss(round, node, numbers));
            own.forEach(entry -> judgeRest(round, entry));
            judgeDeletions(round, numbers);
        }
        return new ConsentRules(round.told().isConfirmed() ? Set.of() : numbers, ownAfter(round));
    }

    private static void judgeLoss(Round round, String node, Set<Integer> unasked) {
        Values had = round.had();
        String entry = Values.entryAround(node).orElse(node);
        List<Request> causes = round.waiting().stream()
                .filter(one -> one.number() == 0 || one.changes(node) || one.changes(entry))
                .toList();
        if (causes.isEmpty()
                || !causes.stream().allMatch(one -> unasked.contains(one.number()))
                || round.waiting().stream().anyMatch(one -> one.undone() != 0)
                || Values.isEntry(node)
                || had.agrees(round.unanswered(), node)
                || causes.stream().anyMatch(one -> had.agrees(one.before(), node) || had.agrees(one.after(), node))) {
            return;
        }
        boolean corrects = round.setting().policy() == Policy.CORRECT;
        boolean isManaged = causes.getFirst().before().has(node);
        require(corrects || !isManaged, "10 a colleague's edit is overwritten without consent", node);
        require(
                isManaged
                        || round.has().has(entry)
                        || !causes.getFirst().before().has(entry)
                        || (corrects && round.setting().isExclusive()),
                "10 a colleague's value goes with its entry without consent",
                node);
    }

    private static void judgeDeletions(Round round, Set<Integer> unasked) {
        List<String> gone = round.had().nodes().stream()
                .filter(node -> !round.has().has(node))
                .filter(node -> round.waiting().stream().anyMatch(one -> one.changes(node)))
                .filter(node -> round.waiting().stream()
                        .filter(one -> one.number() == 0 || one.changes(node))
                        .allMatch(one -> unasked.contains(one.number())))
                .toList();
        require(
                gone.stream().noneMatch(node -> Values.isEntry(node) && node.startsWith("/box/user[")),
                "10 an account is deleted without consent",
                gone);
        require(
                count(gone) <= 3 || 2 * count(gone) <= count(round.had().nodes()),
                "10 most of the device is deleted without consent",
                gone);
    }

    /** A leaf-list is one value, as for a correction. */
    private static long count(Collection<String> nodes) {
        return nodes.stream()
                .map(node -> node.replaceFirst("\\[\\.=.*", ""))
                .distinct()
                .count();
    }

    private static void judgeRest(Round round, String entry) {
        require(
                round.wanted().has(entry)
                        || !round.has().has(entry)
                        || !round.told().isConfirmed()
                        || round.waiting().size() != 1
                        || !round.changes(entry)
                        || round.waiting().getFirst().mayHaveArrived(),
                "2 a part of the server's own entry stays",
                entry);
    }

    /** An entry stays known as the server's until its delete has arrived. */
    private Set<String> ownAfter(Round round) {
        Set<String> entries = new TreeSet<>(own);
        entries.removeIf(entry -> !round.wanted().has(entry) && round.told().isConfirmed());
        if (round.hasNewTransaction()) {
            Request last = round.waiting().getLast();
            for (String node : last.after().nodes()) {
                if (Values.isEntry(node) && !last.before().has(node)) {
                    boolean isCreated = round.isFresh()
                            && !round.had().has(node)
                            && round.has().has(node);
                    if (isCreated || (last.isImport() && round.step().kind() == Step.Kind.IMPORT)) {
                        entries.add(node);
                    } else {
                        entries.remove(node);
                    }
                }
            }
        }
        return entries;
    }
}

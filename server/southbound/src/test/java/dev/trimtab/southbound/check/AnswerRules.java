package dev.trimtab.southbound.check;

import static dev.trimtab.southbound.check.Judge.require;

import java.util.List;

/** The rules for the status that a step gets. */
record AnswerRules(Round round, Promise promise) {

    void judge() {
        judgeRefusal();
        Told told = round.told();
        // The server takes an entry that the device has ignored for one that it hides.
        boolean followsIgnored = round.waiting().stream()
                .flatMap(one -> round.undoneBy(one).stream())
                .anyMatch(undone -> !undone.isSeen());
        require(
                followsIgnored
                        || told.preview()
                                .lines()
                                .noneMatch(line -> line.contains("cannot be saved") && !line.contains("/password")),
                "4 a readable value is not saved",
                told.preview());
        if (told.isConfirmed()) {
            judgeStatus(told.status());
        }
    }

    private void judgeRefusal() {
        Told told = round.told();
        boolean isRefused = told.status().equals("refused");
        require(
                !(told.status().equals(Told.DENIED) || (isRefused && round.fault() != Step.Kind.FALSE_REFUSAL))
                        || round.has().equals(round.had()),
                "1 a refused step has written",
                told.message());
        if (round.step().kind().compareTo(Step.Kind.IMPORT) < 0
                && round.fault() != Step.Kind.REFUSAL
                && round.fault() != Step.Kind.FALSE_REFUSAL
                && !isIntoGoneEntry()
                && round.before().state().isSettled()) {
            // A preview shows what the change does with consent.
            boolean mayBeHeldBack = round.step().kind() == Step.Kind.UNASKED
                    && !told.from(Statement.Source.WARNING).isEmpty();
            require(
                    isRefused == told.foreseesRefusal() || (isRefused && mayBeHeldBack),
                    "1 the preview is wrong about a refusal",
                    told.message());
        }
    }

    /** Whether an unread undo writes into an entry that the device lacks. The device may refuse that part of an entry. */
    private boolean isIntoGoneEntry() {
        return round.isUnread()
                && round.currentPreview().stream()
                        .flatMap(one -> Values.entryAround(one.place()).stream())
                        .anyMatch(entry -> !round.had().has(entry));
    }

    /** The check's hashes have no salt, so a password that is set again looks as if the device had ignored it. */
    private boolean hasEarlierHash() {
        List<Statement> named = round.told().from(Statement.Source.DIFFERENCE);
        return !named.isEmpty()
                && named.stream()
                        .allMatch(one ->
                                one.place().endsWith("/password") && round.had().agrees(round.has(), one.place()));
    }

    /** Whether the device still has an entry that a user's change has deleted. */
    private boolean keepsDeletedEntry() {
        return round.waiting().stream()
                .filter(one -> one.number() > 0 && one.undone() == 0 && !one.isImport())
                .anyMatch(one -> round.has().nodes().stream()
                        .anyMatch(node -> Values.isEntry(node)
                                && one.before().has(node)
                                && !one.after().has(node)));
    }

    private void judgeStatus(String status) {
        Values has = round.has();
        List<String> broken = promise.brokenBy(has);
        boolean isAsPromised = broken.isEmpty() && promise.misplacedIn(has).isEmpty();
        switch (status) {
            case "applied" -> {
                require(isAsPromised, "5 applied, but the device differs", broken);
                require(
                        !(round.isFresh() && keepsDeletedEntry()),
                        "5 applied, but the device keeps a deleted entry",
                        has);
            }
            case "differs" ->
                require(
                        round.isIgnored() || hasEarlierHash() || keepsDeletedEntry(),
                        "5 differs, but the device has taken it",
                        round.told());
            default -> {
                // A value that the device has never shown may be one that it hides.
                List<String> shown = broken.stream()
                        .filter(node -> has.has(node)
                                || (round.had().has(node) && round.wanted().has(node)))
                        .toList();
                require(shown.isEmpty(), "5 not-verified, but the device shows a difference", shown);
                require(
                        round.fault() != null
                                || round.reports().anyMatch(one -> one.source() == Statement.Source.RESULT),
                        "5 not-verified without a reason",
                        round.told().message());
            }
        }
    }
}

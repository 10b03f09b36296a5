package dev.trimtab.adapter.kit.contract;

import dev.trimtab.adapter.kit.contract.Operator.Finding;
import dev.trimtab.adapter.kit.fake.FakeContext;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The six rules of delivery as scenarios, for devices and adapters. They judge by what a {@link Site} holds and receives. Source: ADR 130. */
public final class DeliveryContract {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration PAUSE = Duration.ofMillis(20);
    private static final int FIRST = 0;
    private static final int SECOND = 1;
    private static final int IMPORTED = 2;
    private static final int OVERWRITTEN = 3;
    private static final int CREATED = 4;

    private record Scenario(int rule, String name, Predicate<Site> applies, Consumer<DeliveryContract> steps) {}

    /** Each begins with the first two entries in their variant 0. */
    private static final List<Scenario> TABLE = List.of(
            new Scenario(1, "looking changes nothing", Site::isReadable, DeliveryContract::look),
            new Scenario(2, "an undo deletes what the change made", Site::isReadable, DeliveryContract::undoCreation),
            new Scenario(2, "an import and a change are undone", Site::isReadable, DeliveryContract::undoImport),
            new Scenario(
                    2, "an undo gives back what was overwritten", Site::isReadable, DeliveryContract::undoOverwrite),
            new Scenario(
                    3,
                    "a change leaves a colleague's edit alone",
                    Site::isReadable,
                    DeliveryContract::changeBesideDrift),
            new Scenario(4, "an outage is not success", _ -> true, DeliveryContract::outage),
            new Scenario(4, "what cannot be read is unknown", site -> !site.isReadable(), DeliveryContract::unreadable),
            new Scenario(6, "a refusal blocks no other entry", _ -> true, DeliveryContract::refusal),
            new Scenario(5, "a backend that differs is held", Site::isReadable, DeliveryContract::hold));

    private final Operator operator;
    private final Site site;

    private DeliveryContract(Operator operator, Site site) {
        this.operator = operator;
        this.site = site;
    }

    /**
     * Runs the scenarios with an adapter, on systems that have nothing of the subject's entries yet.
     *
     * @param context has the adapter's options and an empty storage
     */
    public static void check(Subject subject, FakeContext context) throws IOException {
        try (var harness = new Harness(subject, context)) {
            check(new AdapterOperator(subject, harness), new SubjectSite(subject));
        }
    }

    /**
     * Runs the scenarios with any backend.
     *
     * @throws AssertionError with each rule that is broken
     */
    public static void check(Operator operator, Site site) {
        var contract = new DeliveryContract(operator, site);
        List<String> breaches = new ArrayList<>();
        for (Scenario scenario :
                TABLE.stream().filter(one -> one.applies().test(site)).toList()) {
            try {
                contract.reset();
            } catch (AssertionError e) {
                breaches.add("a plain change fails: " + e.getMessage());
                break;
            }
            try {
                scenario.steps().accept(contract);
            } catch (AssertionError e) {
                breaches.add("rule " + scenario.rule() + ", " + scenario.name() + ": " + e.getMessage());
            }
        }
        require(breaches.isEmpty(), String.join("\n", breaches));
    }

    private void reset() {
        operator.set(FIRST, 0);
        operator.set(SECOND, 0);
        operator.correct();
        awaitHeld(FIRST, 0);
        awaitHeld(SECOND, 0);
        awaitDelivery();
    }

    private void look() {
        awaitFinding(Finding.SAME);
        operator.editAsColleague(FIRST, 2);
        long writes = site.writes();
        awaitFinding(Finding.DIFFERS);
        require(!operator.preview(FIRST, 1).isEmpty(), "a change has no preview");
        operator.restart();
        awaitFinding(Finding.DIFFERS);
        require(site.writes() == writes && site.holds(FIRST, 2), "the backend was written");
    }

    private void undoCreation() {
        change(CREATED, 1);
        undo();
        await(() -> site.content(CREATED).isEmpty(), "it stays");
    }

    private void undoImport() {
        site.plant(IMPORTED);
        String before = state(IMPORTED);
        operator.importEntry(IMPORTED);
        awaitDelivery();
        change(IMPORTED, 1);
        operator.restart();
        undo();
        awaitHeld(IMPORTED, 0);
        undo();
        requireState(IMPORTED, before);
    }

    private void undoOverwrite() {
        site.plant(OVERWRITTEN);
        String before = state(OVERWRITTEN);
        if (!site.isRestorable()) {
            await(() -> operator.preview(OVERWRITTEN, 1).contains("undo"), "the preview does not name the loss");
            return;
        }
        operator.set(OVERWRITTEN, 1);
        await(
                () -> operator.isRefused() || (operator.isDelivered() && site.holds(OVERWRITTEN, 1)),
                "the change is neither delivered nor refused");
        undo();
        requireState(OVERWRITTEN, before);
    }

    private void changeBesideDrift() {
        operator.editAsColleague(FIRST, 2);
        operator.set(SECOND, 1);
        awaitHeld(SECOND, 1);
        operator.undo();
        awaitHeld(SECOND, 0);
        require(site.holds(FIRST, 2), "the edit is gone");
    }

    private void outage() {
        site.outage().ifPresent(fault -> {
            try (fault) {
                operator.set(FIRST, 1);
                require(!operator.isDelivered(), "the change is said to be delivered");
                awaitFinding(Finding.UNKNOWN);
            }
            awaitDelivery();
            awaitHeld(FIRST, 1);
        });
    }

    private void unreadable() {
        awaitFinding(Finding.UNKNOWN);
        require(operator.preview(FIRST, 1).contains("not compared"), "the preview does not say so");
        require(operator.isHeldAfterBreak(), "it is not held");
    }

    private void refusal() {
        site.refusal(FIRST).ifPresent(fault -> {
            try (fault) {
                operator.set(FIRST, 1);
                operator.set(SECOND, 1);
                awaitHeld(SECOND, 1);
                require(!operator.isDelivered(), "the refused change is said to be delivered");
            }
            awaitDelivery();
            awaitHeld(FIRST, 1);
        });
    }

    private void hold() {
        require(!operator.isHeldAfterBreak(), "it is held although it is the same");
        awaitDelivery();
        operator.editAsColleague(FIRST, 2);
        long writes = site.writes();
        require(operator.isHeldAfterBreak(), "it is not held");
        require(site.writes() == writes && site.holds(FIRST, 2), "the backend was written");
    }

    private void change(int entry, int variant) {
        operator.set(entry, variant);
        awaitDelivery();
        awaitHeld(entry, variant);
    }

    private void undo() {
        operator.undo();
        awaitDelivery();
    }

    private String state(int entry) {
        return site.content(entry)
                + IntStream.range(0, Subject.VARIANTS)
                        .filter(variant -> site.holds(entry, variant))
                        .boxed()
                        .toList();
    }

    private void requireState(int entry, String before) {
        String now = state(entry);
        require(now.equals(before), "it had " + before + ", and has " + now);
    }

    private void awaitDelivery() {
        await(operator::isDelivered, "the change is not delivered");
    }

    private void awaitHeld(int entry, int variant) {
        await(() -> site.holds(entry, variant), "entry " + entry + " does not get variant " + variant);
    }

    private void awaitFinding(Finding expected) {
        await(() -> operator.compare() == expected, "the comparison does not say " + expected);
    }

    private void await(BooleanSupplier condition, String failure) {
        await(condition, () -> failure + "; " + operator);
    }

    static void await(BooleanSupplier condition, Supplier<String> failure) {
        Instant deadline = Instant.now().plus(PATIENCE);
        while (!condition.getAsBoolean()) {
            if (Instant.now().isAfter(deadline)) {
                throw new AssertionError(failure.get());
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private static void require(boolean condition, String failure) {
        if (!condition) {
            throw new AssertionError(failure);
        }
    }
}

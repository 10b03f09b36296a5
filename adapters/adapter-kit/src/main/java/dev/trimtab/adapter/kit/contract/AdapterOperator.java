package dev.trimtab.adapter.kit.contract;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.Observer;
import dev.trimtab.adapter.kit.contract.Operator.Finding;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Operates an adapter without a server. Like the server, it repeats a change that has failed. */
final class AdapterOperator implements Operator {
    private static final TargetId TARGET = OwnershipContract.TARGET;

    private final Subject subject;
    private final Harness harness;
    private final Deque<SortedMap<Integer, Integer>> history = new ArrayDeque<>();
    private SortedMap<Integer, Integer> configured = new TreeMap<>();
    private @Nullable BackendException failure;

    private interface Step {
        void take() throws BackendException, IOException;
    }

    AdapterOperator(Subject subject, Harness harness) {
        this.subject = subject;
        this.harness = harness;
    }

    private static void run(Step step) {
        try {
            step.take();
        } catch (BackendException | IOException e) {
            throw new AssertionError(e.getMessage(), e);
        }
    }

    private SortedMap<Integer, Integer> with(int entry, int variant) {
        SortedMap<Integer, Integer> next = new TreeMap<>(configured);
        next.put(entry, variant);
        return next;
    }

    private void send(boolean isUndo) {
        try {
            harness.send(
                    harness.configuration(configured),
                    new ChangeInfo(Optional.empty(), isUndo, false, 0, Set.of(), true, false));
            failure = null;
        } catch (BackendException e) {
            failure = e;
        }
    }

    @Override
    public void set(int entry, int variant) {
        if (!configured.containsKey(entry) && !subject.objects(entry).isEmpty()) {
            run(() -> harness.prepareImport(harness.configuration(with(entry, 0))));
        }
        history.push(configured);
        configured = with(entry, variant);
        send(false);
    }

    @Override
    public void importEntry(int entry) {
        set(entry, 0);
    }

    @Override
    public void undo() {
        configured = history.pop();
        send(true);
    }

    @Override
    public boolean isDelivered() {
        if (failure != null) {
            send(false);
        }
        return failure == null && harness.isInSync();
    }

    @Override
    public boolean isRefused() {
        return failure instanceof BackendRefusedException;
    }

    @Override
    public String preview(int entry, int variant) {
        var text = new StringBuilder();
        run(() -> harness.backend()
                .preview(TARGET, harness.configuration(with(entry, variant)), false)
                .forEach(one -> text.append(one.text())));
        return text.toString();
    }

    @Override
    public Finding compare() {
        try {
            Observer observer =
                    harness.backend().observer().orElseThrow(() -> new BackendRefusedException("it has no observer"));
            return observer.observe(TARGET, harness.configuration(configured)).isEmpty()
                    ? Finding.SAME
                    : Finding.DIFFERS;
        } catch (BackendException _) {
            return Finding.UNKNOWN;
        }
    }

    @Override
    public void correct() {
        run(() -> harness.backend().prepareCorrection(TARGET));
        send(false);
    }

    @Override
    public void restart() {
        run(harness::restart);
        send(false);
    }

    @Override
    public void editAsColleague(int entry, int variant) {
        if (!subject.edit(entry, variant)) {
            run(() -> {
                Map<String, String> own = harness.backup();
                harness.apply(harness.configuration(with(entry, variant)), false);
                harness.await("the colleague's edit does not arrive", () -> subject.holds(entry, variant));
                harness.rewind(own);
            });
            send(false);
        }
    }

    @Override
    public boolean isHeldAfterBreak() {
        run(() -> harness.restore(harness.backup()));
        boolean isHeld = compare() != Finding.SAME;
        if (!isHeld) {
            send(false);
        }
        return isHeld;
    }

    @Override
    public String toString() {
        return failure + " " + harness.backend().state(TARGET);
    }
}

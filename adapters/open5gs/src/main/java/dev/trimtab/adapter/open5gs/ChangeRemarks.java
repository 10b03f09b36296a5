package dev.trimtab.adapter.open5gs;

import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.model.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** What is not in effect of the last change of one database, over all its batches. Thread-safe. */
final class ChangeRemarks {
    private final List<Remark> remarks = new ArrayList<>();
    private int batchesLeft;
    private boolean isUnderWay;

    synchronized void expect(int batches) {
        batchesLeft = batches;
    }

    /** @param cards those that the batch has written */
    synchronized void add(Set<Path> cards, List<Remark> ofBatch) {
        remarks.removeIf(remark -> !isUnderWay || cards.contains(remark.path()));
        remarks.addAll(ofBatch);
        isUnderWay = --batchesLeft > 0;
    }

    synchronized List<Remark> all() {
        return List.copyOf(remarks);
    }
}

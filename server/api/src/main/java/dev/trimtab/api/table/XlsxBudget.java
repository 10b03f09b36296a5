package dev.trimtab.api.table;

import dev.trimtab.engine.memory.WorkingMemory;

/** What reading one workbook has cost so far. What its rows need afterwards is charged to the request on top of that. Not thread-safe. */
final class XlsxBudget implements WorkingMemory {
    private static final long UNPACKED_BYTES_MAX = 256L << 20;
    private static final long CHARACTERS_MAX = 64L << 20;

    /** A step takes a few nanoseconds. */
    private static final long STEPS_MAX = 2_000_000_000;

    private final WorkingMemory request = WorkingMemory.current();
    private long unpacked;
    private long characters;
    private long steps;
    private long kept;
    private long ofRows;

    void unpack(long bytes) {
        unpacked += bytes;
        require(unpacked <= UNPACKED_BYTES_MAX, "more than " + UNPACKED_BYTES_MAX + " bytes when it is unpacked");
    }

    /** A shared string counts each time that a cell shows it. */
    String shown(String text) {
        characters += text.length();
        require(characters <= CHARACTERS_MAX, "cells with more than " + CHARACTERS_MAX + " characters in all");
        return text;
    }

    void work(long more) {
        steps += more;
        require(steps <= STEPS_MAX, "too many formulas, wide rows or long numbers");
    }

    /** Reserves memory until the request ends. */
    void keep(long bytes) {
        kept += bytes;
        need(ofRows);
    }

    @Override
    public void need(long bytes) {
        ofRows = Math.max(ofRows, bytes);
        request.need(kept + ofRows, "the workbook is so large");
    }

    /** Refuses the workbook for what it has otherwise. */
    static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw Faults.unreadable("the workbook has " + otherwise + "; save only the table, as XLSX or CSV");
        }
    }
}

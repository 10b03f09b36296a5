/**
 * The small interface for adapters, and the engine behind it. An author says how to read, write and delete the {@link
 * dev.trimtab.adapter.kit.entries.Entries} of a list, in an {@link dev.trimtab.adapter.kit.entries.EntryAdapter} or over gRPC.
 */
@NullMarked
package dev.trimtab.adapter.kit.entries;

import org.jspecify.annotations.NullMarked;

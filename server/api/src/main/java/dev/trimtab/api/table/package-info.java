/** Reads tables as people save them, CSV or XLSX, and collects the faults of their rows. It does not know what the columns mean. */
@NullMarked
package dev.trimtab.api.table;

import org.jspecify.annotations.NullMarked;

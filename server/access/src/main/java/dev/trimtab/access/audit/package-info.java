/** The audit record on disk: who did or tried what, from where, and what became of it. For operators: docs/how-to/audit.md. */
@NullMarked
package dev.trimtab.access.audit;

import org.jspecify.annotations.NullMarked;

/**
 * The record of who did or tried what. Those who decide hand an {@link dev.trimtab.core.port.audit.AuditEvent} to the {@link
 * dev.trimtab.core.port.audit.Audit}; the server keeps it.
 */
@NullMarked
package dev.trimtab.core.port.audit;

import org.jspecify.annotations.NullMarked;

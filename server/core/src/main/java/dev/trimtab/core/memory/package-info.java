/** Shares a bounded resource among users. Source: ADR 89. */
@NullMarked
package dev.trimtab.core.memory;

import org.jspecify.annotations.NullMarked;

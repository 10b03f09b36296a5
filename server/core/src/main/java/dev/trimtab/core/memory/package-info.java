/** Bounds the heap that configurations and requests take, with a share for each user. Source: ADR 89. */
@NullMarked
package dev.trimtab.core.memory;

import org.jspecify.annotations.NullMarked;

/** How work on trees reserves memory before it builds something large. Source: ADR 89. */
@NullMarked
package dev.trimtab.engine.memory;

import org.jspecify.annotations.NullMarked;

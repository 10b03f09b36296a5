/** Targets: their models, their settings, and snapshots of their configurations. */
@NullMarked
package dev.trimtab.core.target;

import org.jspecify.annotations.NullMarked;

/** What a target is: its model, its settings, and a snapshot of its configuration. */
@NullMarked
package dev.trimtab.core.target;

import org.jspecify.annotations.NullMarked;

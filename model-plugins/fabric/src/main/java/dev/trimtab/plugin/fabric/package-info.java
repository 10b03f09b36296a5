/** The model {@code fabric}. */
@NullMarked
package dev.trimtab.plugin.fabric;

import org.jspecify.annotations.NullMarked;

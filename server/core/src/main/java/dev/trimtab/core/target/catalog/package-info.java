/** Reads targets, models and roles out of the configuration of the target {@code system}. */
@NullMarked
package dev.trimtab.core.target.catalog;

import org.jspecify.annotations.NullMarked;

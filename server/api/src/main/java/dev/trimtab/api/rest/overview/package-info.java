/** Targets and what is in them, counted by health. */
@NullMarked
package dev.trimtab.api.rest.overview;

import org.jspecify.annotations.NullMarked;

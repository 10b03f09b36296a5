/** Targets and their backends. */
@NullMarked
package dev.trimtab.api.rest.target;

import org.jspecify.annotations.NullMarked;

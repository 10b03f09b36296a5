/** Targets and their backends. */
@NullMarked
package dev.trimtab.app.rest.target;

import org.jspecify.annotations.NullMarked;

/** The route of the timeline. */
@NullMarked
package dev.trimtab.api.rest.history;

import org.jspecify.annotations.NullMarked;

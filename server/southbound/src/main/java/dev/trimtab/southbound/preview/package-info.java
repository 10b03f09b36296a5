/** Finds out what a change would do at the backends, for dry runs and for admission. It writes nothing. */
@NullMarked
package dev.trimtab.southbound.preview;

import org.jspecify.annotations.NullMarked;

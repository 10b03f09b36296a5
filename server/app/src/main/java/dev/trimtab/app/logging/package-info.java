/** The format and the levels of the log. */
@NullMarked
package dev.trimtab.app.logging;

import org.jspecify.annotations.NullMarked;

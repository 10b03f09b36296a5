/** The settings of the server. */
@NullMarked
package dev.trimtab.app.start;

import org.jspecify.annotations.NullMarked;

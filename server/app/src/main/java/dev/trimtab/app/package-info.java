/** Starts the server: the one place that knows all its modules, and the list of features. */
@NullMarked
package dev.trimtab.app;

import org.jspecify.annotations.NullMarked;

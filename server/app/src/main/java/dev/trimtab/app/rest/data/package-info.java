/** Reads and writes the nodes of targets. */
@NullMarked
package dev.trimtab.app.rest.data;

import org.jspecify.annotations.NullMarked;

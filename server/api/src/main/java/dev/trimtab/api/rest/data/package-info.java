/** Reads and writes the nodes of targets. */
@NullMarked
package dev.trimtab.api.rest.data;

import org.jspecify.annotations.NullMarked;

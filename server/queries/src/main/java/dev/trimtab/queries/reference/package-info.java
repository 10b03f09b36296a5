/** Finds the references to a node of a configuration. */
@NullMarked
package dev.trimtab.queries.reference;

import org.jspecify.annotations.NullMarked;

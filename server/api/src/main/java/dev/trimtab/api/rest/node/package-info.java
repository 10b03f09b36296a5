/** Finds the node of a target that a request names. */
@NullMarked
package dev.trimtab.api.rest.node;

import org.jspecify.annotations.NullMarked;

/** Past configurations of targets, made by undoing the transactions since then. */
@NullMarked
package dev.trimtab.queries.past;

import org.jspecify.annotations.NullMarked;

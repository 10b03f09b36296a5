/** The configurations as they are saved now and then, so that a start need not replay the whole log. */
@NullMarked
package dev.trimtab.core.log.checkpoint;

import org.jspecify.annotations.NullMarked;

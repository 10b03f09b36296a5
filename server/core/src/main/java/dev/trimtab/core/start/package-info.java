/** Starting and stopping: why a server cannot start, and what it has to close. */
@NullMarked
package dev.trimtab.core.start;

import org.jspecify.annotations.NullMarked;

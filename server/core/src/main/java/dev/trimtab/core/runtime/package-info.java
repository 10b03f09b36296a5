/** The life of the process: startup failures, shutdown, and shares of bounded resources. */
@NullMarked
package dev.trimtab.core.runtime;

import org.jspecify.annotations.NullMarked;

/** The metrics, traces and log format of a process. */
@NullMarked
package dev.trimtab.instruments;

import org.jspecify.annotations.NullMarked;

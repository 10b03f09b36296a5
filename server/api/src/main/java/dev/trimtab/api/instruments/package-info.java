/** The metrics, traces and log format of a process. */
@NullMarked
package dev.trimtab.api.instruments;

import org.jspecify.annotations.NullMarked;

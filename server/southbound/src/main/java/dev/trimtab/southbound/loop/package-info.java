/** The state machine of one backend, which decides every write, hold and verdict. It has no thread, lock or clock. Source: ADR 157. */
@NullMarked
package dev.trimtab.southbound.loop;

import org.jspecify.annotations.NullMarked;

/** Carries out the commands of each backend's state machine, and feeds their results back to it. */
@NullMarked
package dev.trimtab.southbound.runner;

import org.jspecify.annotations.NullMarked;

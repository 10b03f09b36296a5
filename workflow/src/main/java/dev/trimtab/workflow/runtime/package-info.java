/**
 * Runs workflows: what an instance waits for is done or watched here, and where it stands is a record of the store.
 *
 * <p>A change of configuration and the state after it are one entry of the log, so that a step happens once. See ADR 0034.
 */
@NullMarked
package dev.trimtab.workflow.runtime;

import org.jspecify.annotations.NullMarked;

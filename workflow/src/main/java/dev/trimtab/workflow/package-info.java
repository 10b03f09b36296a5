/**
 * Workflows as a pure function: a definition, a state and an event give the next state, which says what has to be done.
 *
 * <p>There is no clock, thread, network or server here. Definitions are in the Open Workflow Specification 1.0; see docs/reference/workflow-language.md.
 */
@NullMarked
package dev.trimtab.workflow;

import org.jspecify.annotations.NullMarked;

/** Workflows and their instances. */
@NullMarked
package dev.trimtab.api.rest.workflow;

import org.jspecify.annotations.NullMarked;

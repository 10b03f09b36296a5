/** Workflows and their instances. */
@NullMarked
package dev.trimtab.app.rest.workflow;

import org.jspecify.annotations.NullMarked;

@NullMarked
package dev.trimtab.api.workflow;

import org.jspecify.annotations.NullMarked;

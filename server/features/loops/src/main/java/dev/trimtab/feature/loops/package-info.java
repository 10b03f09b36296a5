/** Guard rails: what a control loop may change, and what people see of it. */
@NullMarked
package dev.trimtab.feature.loops;

import org.jspecify.annotations.NullMarked;

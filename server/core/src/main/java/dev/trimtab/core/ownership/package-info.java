/** The port that says who decides a value. */
@NullMarked
package dev.trimtab.core.ownership;

import org.jspecify.annotations.NullMarked;

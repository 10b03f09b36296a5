/** The owners of values, and the check that protects their values. Features add sources of owners; services' claims are known here. */
@NullMarked
package dev.trimtab.access.ownership;

import org.jspecify.annotations.NullMarked;

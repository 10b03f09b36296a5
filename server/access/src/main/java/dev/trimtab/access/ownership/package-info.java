/** Who owns a value, and who may therefore change it. Features add sources of owners; services' claims are known here. */
@NullMarked
package dev.trimtab.access.ownership;

import org.jspecify.annotations.NullMarked;

/** Gives the radio shares of slices to OCUDU base stations. */
@NullMarked
package dev.trimtab.adapter.ocudu;

import org.jspecify.annotations.NullMarked;

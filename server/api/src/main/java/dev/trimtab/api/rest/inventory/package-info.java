/** Adds targets from a table of devices, such as the export of an inventory. */
@NullMarked
package dev.trimtab.api.rest.inventory;

import org.jspecify.annotations.NullMarked;

/** Adds targets from a table of devices, such as the export of NetBox. */
@NullMarked
package dev.trimtab.api.rest.inventory;

import org.jspecify.annotations.NullMarked;

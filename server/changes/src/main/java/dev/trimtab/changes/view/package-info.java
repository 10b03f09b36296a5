/** Targets as they are not stored: as their devices had them, and in other versions of their models. Reads and changes share these views. */
@NullMarked
package dev.trimtab.changes.view;

import org.jspecify.annotations.NullMarked;

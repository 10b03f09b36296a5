/** Works out the deletes, replacements and updates that bring a backend from one configuration to another. */
@NullMarked
package dev.trimtab.southbound.diff;

import org.jspecify.annotations.NullMarked;

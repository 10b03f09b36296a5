/** The second step of delivery: decides what to put, delete, restore and release. Writes nothing, so previews use it too. */
@NullMarked
package dev.trimtab.southbound.plan;

import org.jspecify.annotations.NullMarked;

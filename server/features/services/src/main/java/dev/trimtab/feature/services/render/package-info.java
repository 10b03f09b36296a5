/** Turns instances into claims, and claims into values. */
@NullMarked
package dev.trimtab.feature.services.render;

import org.jspecify.annotations.NullMarked;

/** Starts and stops the loop of each backend, and answers questions about it. It checks no rights. */
@NullMarked
package dev.trimtab.southbound.control;

import org.jspecify.annotations.NullMarked;

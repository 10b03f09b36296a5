/** Who refers to what in a configuration. */
@NullMarked
package dev.trimtab.queries.reference;

import org.jspecify.annotations.NullMarked;

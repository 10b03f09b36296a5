/** Turns what a person wrote into the JSON that the server takes. The target's model decides the type of a plain scalar. */
@NullMarked
package dev.trimtab.cli.value;

import org.jspecify.annotations.NullMarked;

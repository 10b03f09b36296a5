/** How commands are declared, and their one grammar: singular and plural, {@code list} and {@code show}, {@code -t}, and which arguments are names. */
@NullMarked
package dev.trimtab.cli.grammar;

import org.jspecify.annotations.NullMarked;

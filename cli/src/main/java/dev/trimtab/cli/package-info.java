/**
 * The command {@code trimtab}: reads the words of a command line, asks the server through {@link dev.trimtab.cli.client}, and prints
 * through {@link dev.trimtab.cli.text}.
 *
 * <p>{@link dev.trimtab.cli.Catalog} lists the commands, and finds those of the features.
 * A command prints its result on standard output and nothing else
 * there; notes and failures go to standard error.
 */
@NullMarked
package dev.trimtab.cli;

import org.jspecify.annotations.NullMarked;

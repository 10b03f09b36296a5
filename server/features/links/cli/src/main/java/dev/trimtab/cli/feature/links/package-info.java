/** The command {@code links}. */
@NullMarked
package dev.trimtab.cli.feature.links;

import org.jspecify.annotations.NullMarked;

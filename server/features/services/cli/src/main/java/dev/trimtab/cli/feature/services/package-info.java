/** The command {@code services}. */
@NullMarked
package dev.trimtab.cli.feature.services;

import org.jspecify.annotations.NullMarked;

/** The command {@code services}. */
@NullMarked
package dev.trimtab.cli.service;

import org.jspecify.annotations.NullMarked;

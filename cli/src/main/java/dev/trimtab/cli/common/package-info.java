/** What all commands share: options, output and exit codes. */
@NullMarked
package dev.trimtab.cli.common;

import org.jspecify.annotations.NullMarked;

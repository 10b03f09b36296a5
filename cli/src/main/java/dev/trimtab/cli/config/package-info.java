/** Commands that read and change configurations. */
@NullMarked
package dev.trimtab.cli.config;

import org.jspecify.annotations.NullMarked;

/** Commands that list, add and remove models. */
@NullMarked
package dev.trimtab.cli.model;

import org.jspecify.annotations.NullMarked;

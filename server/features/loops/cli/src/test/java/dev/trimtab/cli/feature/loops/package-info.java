@NullMarked
package dev.trimtab.cli.feature.loops;

import org.jspecify.annotations.NullMarked;

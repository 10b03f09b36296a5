@NullMarked
package dev.trimtab.cli.feature.sims;

import org.jspecify.annotations.NullMarked;

@NullMarked
package dev.trimtab.cli.feature.rollouts;

import org.jspecify.annotations.NullMarked;

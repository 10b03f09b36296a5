@NullMarked
package dev.trimtab.cli.feature.alarms;

import org.jspecify.annotations.NullMarked;

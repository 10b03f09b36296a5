@NullMarked
package dev.trimtab.queries.past;

import org.jspecify.annotations.NullMarked;

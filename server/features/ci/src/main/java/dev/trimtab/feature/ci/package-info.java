/** Functions of workflows that ask other systems: Jenkins, repositories of charts, endpoints. */
@NullMarked
package dev.trimtab.feature.ci;

import org.jspecify.annotations.NullMarked;

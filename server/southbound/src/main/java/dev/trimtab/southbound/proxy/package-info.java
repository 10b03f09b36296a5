/** The settings and the health of the proxies that backends are behind. */
@NullMarked
package dev.trimtab.southbound.proxy;

import org.jspecify.annotations.NullMarked;

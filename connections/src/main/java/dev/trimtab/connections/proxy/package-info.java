/** Connections through SOCKS5 and HTTP proxies. Source: ADR 143. */
@NullMarked
package dev.trimtab.connections.proxy;

import org.jspecify.annotations.NullMarked;

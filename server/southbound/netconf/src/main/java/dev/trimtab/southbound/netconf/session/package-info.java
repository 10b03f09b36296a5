/** NETCONF sessions over SSH: login, framing, hello and RPCs. Knows no model. */
@NullMarked
package dev.trimtab.southbound.netconf.session;

import org.jspecify.annotations.NullMarked;

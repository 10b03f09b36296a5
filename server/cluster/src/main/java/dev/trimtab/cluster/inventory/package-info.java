/** What a node has on its own disk: certificates, plugins and credentials. The status compares the nodes by it. */
@NullMarked
package dev.trimtab.cluster.inventory;

import org.jspecify.annotations.NullMarked;

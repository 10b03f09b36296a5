/** A node's local files: certificates, plugins and credentials. The status compares the nodes by it. */
@NullMarked
package dev.trimtab.cluster.inventory;

import org.jspecify.annotations.NullMarked;

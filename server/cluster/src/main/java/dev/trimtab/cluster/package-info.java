/**
 * A node among others: creating, joining and changing a cluster, its status, and where requests go. Consensus is in {@code raft}; the services
 * that a node runs in each role are started by {@code dev.trimtab.app}. See ADR 58.
 */
@NullMarked
package dev.trimtab.cluster;

import org.jspecify.annotations.NullMarked;

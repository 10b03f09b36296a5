/**
 * The adapter {@code lifecycle}. Each cluster has a {@code ClusterWorker}, which compares what should run with what runs through the
 * cluster's {@code Deployer}: Helm, Fleet or Git. Source: ADR 50.
 */
@NullMarked
package dev.trimtab.adapter.lifecycle;

import org.jspecify.annotations.NullMarked;

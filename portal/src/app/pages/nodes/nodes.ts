import { Component, computed, inject, resource } from '@angular/core';
import { Cluster, ClusterNode, ClusterStatus } from '../../api/cluster';
import { Empty } from '../../ui/empty';
import { latest } from '../../ui/latest';
import { Pill, Tone } from '../../ui/pill';
import { ProblemNote } from '../../ui/problem-note';
import { refresh } from '../../ui/refresh';

/** As the server's warning. */
const WARNING_MS = 21 * 24 * 3600 * 1000;

/** The members of the cluster, how many of them may fail, and when their certificates expire. */
@Component({
  selector: 'tt-nodes',
  imports: [Empty, Pill, ProblemNote],
  templateUrl: './nodes.html',
  styles: `
    .card,
    tt-problem {
      margin: 16px 0;
    }
    time {
      margin-right: 8px;
    }
    td {
      overflow-wrap: anywhere;
    }
  `,
})
export class NodesPage {
  private readonly api = inject(Cluster);
  protected readonly status = resource({ loader: ({ abortSignal }) => this.api.status(abortSignal) });
  protected readonly shown = latest(this.status);

  /** Those that expire first come first. */
  protected readonly certificates = computed(() => {
    const cluster = this.shown();
    if (!cluster) return [];
    return [{ name: '', certificates: cluster.certificates }, ...cluster.nodes]
      .flatMap(node => node.certificates.map(one => ({ ...one, member: node.name })))
      .sort((one, other) => Date.parse(one.ends) - Date.parse(other.ends));
  });

  constructor() {
    refresh(() => this.status.reload());
  }

  protected verdict(cluster: ClusterStatus): string {
    const ready = cluster.nodes.filter(node => node.ready).length;
    const spare = cluster['may-fail'];
    const mayFail = spare === 0 ? 'No node may fail' : spare === 1 ? '1 node may fail' : `${spare} nodes may fail`;
    return `${ready} of ${cluster.nodes.length} members are ready. ${mayFail}.`;
  }

  protected state(node: ClusterNode): { tone: Tone; text: string } {
    if (node.role === 'unreachable') return { tone: 'bad', text: 'unreachable' };
    if (!node.ready) return { tone: 'waiting', text: 'not ready' };
    return node.warnings.length ? { tone: 'waiting', text: 'needs attention' } : { tone: 'good', text: 'ready' };
  }

  protected expiry(ends: string): { tone: Tone; text: string } | undefined {
    const left = Date.parse(ends) - Date.now();
    if (left <= 0) return { tone: 'bad', text: 'expired' };
    return left < WARNING_MS ? { tone: 'waiting', text: 'expires soon' } : undefined;
  }
}

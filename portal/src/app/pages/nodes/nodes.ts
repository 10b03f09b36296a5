import { Component, inject, resource } from '@angular/core';
import { Cluster, ClusterNode, ClusterStatus } from '../../api/cluster';
import { Empty } from '../../ui/empty';
import { latest } from '../../ui/latest';
import { Pill, Tone } from '../../ui/pill';
import { ProblemNote } from '../../ui/problem-note';
import { refresh } from '../../ui/refresh';

/** The members of the cluster, and how many of them may fail. */
@Component({
  selector: 'tt-nodes',
  imports: [Empty, Pill, ProblemNote],
  templateUrl: './nodes.html',
  styles: `
    .card,
    tt-problem {
      margin: 16px 0;
    }
  `,
})
export class NodesPage {
  private readonly api = inject(Cluster);
  protected readonly status = resource({ loader: ({ abortSignal }) => this.api.status(abortSignal) });
  protected readonly shown = latest(this.status);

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
    return node.ready ? { tone: 'good', text: 'ready' } : { tone: 'waiting', text: 'not ready' };
  }
}

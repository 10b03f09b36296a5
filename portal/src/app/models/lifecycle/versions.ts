import { Component, computed, inject, input, linkedSignal, resource, signal } from '@angular/core';
import { Events, isAbout } from '../../api/events';
import { Cluster, Health, Lifecycle } from './lifecycle-api';
import { child, Path } from '../../model/path';
import { Ago } from '../../ui/ago';
import { Crumbs } from '../../ui/crumbs';
import { Empty } from '../../ui/empty';
import { latest } from '../../ui/latest';
import { Pill, Tone } from '../../ui/pill';
import { PlaceLink } from '../../ui/place-link';
import { ProblemNote } from '../../ui/problem-note';
import { refresh } from '../../ui/refresh';
import { renewal } from '../../ui/renewal';
import { MessagePipe } from '../../ui/message-pipe';

const TONES: Record<Health, Tone> = {
  ready: 'good',
  progressing: 'waiting',
  drifted: 'waiting',
  unhealthy: 'bad',
  failed: 'bad',
  unknown: 'neutral',
};
const ROWS = 50;

/** Clusters against deployments: which version each runs, and how it is. Only the rows on the screen are read. */
@Component({
  selector: 'tt-versions',
  imports: [Ago, Crumbs, Empty, MessagePipe, Pill, PlaceLink, ProblemNote],
  templateUrl: './versions.html',
  styles: `
    .card,
    tt-problem,
    .pages {
      margin-top: 16px;
    }
    .wide {
      overflow-x: auto;
    }
    th .small,
    td .small {
      display: block;
      font-weight: 400;
    }
    td {
      min-width: 150px;
    }
    .input {
      width: 220px;
    }
  `,
})
export class VersionsPage {
  private readonly api = inject(Lifecycle);
  protected readonly tones = TONES;
  readonly target = input.required<string>();

  protected readonly search = signal('');
  /** The cursors of the pages up to the one that is shown. */
  protected readonly cursors = linkedSignal<string, string[]>({
    source: () => `${this.target()} ${this.search()}`,
    computation: () => [],
  });
  protected readonly deployments = resource({
    params: () => this.target(),
    loader: ({ params, abortSignal }) => this.api.deployments(params, abortSignal),
  });
  protected readonly clusters = resource({
    params: () => ({ target: this.target(), cursor: this.cursors().at(-1), text: this.search().replace(/[^\w.-]/g, '') }),
    loader: ({ params: { target, cursor, text }, abortSignal }) =>
      this.api.clusters(target, { limit: ROWS, cursor, filter: text ? `name contains '${text}'` : undefined }, abortSignal),
  });
  protected readonly columns = latest(this.deployments, this.target);
  protected readonly page = latest(this.clusters, this.target);
  protected readonly rows = computed(() =>
    this.page()?.entries.map(cluster => ({
      ...cluster,
      hold: holdOf(cluster),
      cells: (this.columns() ?? []).map(({ name }) => ({ name, running: cluster.state?.deployment?.find(one => one.name === name) })),
    })),
  );

  constructor() {
    inject(Events).on(event => isAbout(this.target())(event), renewal(this.deployments, this.clusters));
    refresh(() => this.clusters.reload());
  }

  protected placeOf(list: string, name: string): Path {
    return child([], list, { name });
  }

  protected forward(cursor: string): void {
    this.cursors.update(cursors => [...cursors, cursor]);
  }

  protected back(): void {
    this.cursors.update(cursors => cursors.slice(0, -1));
  }
}

function holdOf({ hold }: Cluster) {
  return hold?.find(({ expires }) => Date.parse(expires) > Date.now());
}

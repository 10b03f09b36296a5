import { Component, computed, inject, resource } from '@angular/core';
import { RouterLink } from '@angular/router';
import { Events } from '../../api/events';
import { ModelCode, Models } from '../../api/models';
import { Ago } from '../../ui/ago';
import { Empty } from '../../ui/empty';
import { Pill } from '../../ui/pill';
import { ProblemNote } from '../../ui/problem-note';
import { renewal } from '../../ui/renewal';
import { MessagePipe } from '../../ui/message-pipe';

interface Host {
  name: string;
  models: ModelCode[];
}

const HERE = 'In this server';

/** Where the code of the models runs, and whether it answers. */
@Component({
  selector: 'tt-plugins',
  imports: [Ago, Empty, MessagePipe, Pill, ProblemNote, RouterLink],
  templateUrl: './plugins.html',
  styles: `
    .card, tt-problem { margin-top: 16px; }
    ul { display: grid; gap: 10px; margin-top: 12px; }
    code { display: block; margin-top: 8px; }
  `,
})
export class PluginsPage {
  private readonly api = inject(Models);
  protected readonly all = resource({ loader: ({ abortSignal }) => this.api.code(abortSignal) });
  protected readonly hosts = computed<Host[]>(() => {
    const models = this.all.hasValue() ? this.all.value().models : [];
    const hosts = Map.groupBy(models, ({ process }) => (process ? `${process.address}:${process.port}` : HERE));
    return [...hosts].map(([name, its]) => ({ name, models: its }));
  });
  protected readonly refused = computed(() => (this.all.hasValue() ? this.all.value().refused : []));

  constructor() {
    inject(Events).on(
      ({ name }) => name === 'model' || name === 'model-gone',
      renewal(this.all),
    );
  }
}

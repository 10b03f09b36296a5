import { Component, computed, inject, resource } from '@angular/core';
import { RouterLink } from '@angular/router';
import { Models } from '../../api/models';
import { ModelId, Schemas } from '../../api/schemas';
import { SYSTEM, TARGETS } from '../../api/targets';
import { Basket } from '../../api/basket';
import { SetupSteps } from '../../guide/setup-steps';
import { parsePath, schemaPath } from '../../model/path';
import { ProblemNote } from '../../ui/problem-note';

/** What an administrator sees of a server without targets: the setup of the newest model that has one. */
@Component({
  selector: 'tt-welcome',
  imports: [ProblemNote, RouterLink, SetupSteps],
  template: `
    <p class="soft">
      Begin with these steps, or <a routerLink="/new-target">add another kind of target</a>, such as a switch or a cluster.
    </p>
    @if (model.error(); as error) {
      <tt-problem [error]="error" canRetry (retry)="model.reload()" />
    } @else if (model.value(); as one) {
      <tt-setup-steps [model]="one" [target]="target()" />
    }
  `,
})
export class Welcome {
  private readonly models = inject(Models);
  private readonly schemas = inject(Schemas);
  private readonly basket = inject(Basket);

  protected readonly model = resource({
    loader: async ({ abortSignal }): Promise<ModelId | undefined> => {
      const [models] = await Promise.all([this.models.list(abortSignal), this.basket.loaded]);
      const all = models.map(({ name, version }) => ({ model: name, version })).filter(({ model }) => model !== SYSTEM);
      const roots = await Promise.all(all.map(model => this.schemas.get(model, '/')));
      return all.findLast((_, index) => roots[index]['x-hint']?.setup);
    },
  });
  /** The one that the first step has put into the changes. */
  protected readonly target = computed(() => {
    const { model, version } = this.model.value() ?? {};
    const made = this.basket.changes().find(({ target, path, value }) => {
      const own = value as Partial<ModelId> | undefined;
      return target === SYSTEM && schemaPath(parsePath(path)) === schemaPath(TARGETS) && own?.model === model && own?.version === version;
    });
    return parsePath(made?.path).at(-1)?.keys['name'] ?? '';
  });
}

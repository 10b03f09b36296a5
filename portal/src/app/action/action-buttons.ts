import { Component, computed, inject, Injector, input, output, resource } from '@angular/core';
import { Actions, NodeAction } from '../api/actions';
import { Problem } from '../api/problem';
import { Rights } from '../api/rights';
import { placesOfActions } from '../model/actions';
import { brief, label, withoutModule } from '../model/names';
import { descend, formatPath, Path } from '../model/path';
import { Schema } from '../model/schema';
import { Attempt } from '../ui/attempt';
import { latest } from '../ui/latest';
import { ProblemNote } from '../ui/problem-note';
import { openAction } from './open';

/** A button for each action that this person may call on a node, or on a container that its page shows. */
@Component({
  selector: 'tt-action-buttons',
  imports: [ProblemNote],
  template: `
    @if (shown()?.length) {
      <div class="row" role="group" aria-label="Actions">
        @for (one of shown(); track one.action.path) {
          <button type="button" class="button" [title]="brief(one.action.input.description)" (click)="open(one.action)">
            {{ one.title }}
          </button>
        }
      </div>
    }
    @if (actions.error() ?? attempt.failure(); as error) {
      <tt-problem [error]="error" />
    }
  `,
  styles: '.row, tt-problem { margin-top: 12px; } .button { white-space: normal; }',
})
export class ActionButtons {
  private readonly api = inject(Actions);
  private readonly rights = inject(Rights);
  private readonly injector = inject(Injector);
  readonly target = input.required<string>();
  readonly path = input.required<Path>();
  /** Without the node's schema, only the node itself is asked for actions. */
  readonly schema = input<Schema>();
  /** The names of actions that get no button. */
  readonly omitted = input<string[]>([]);
  /** An action was carried out. */
  readonly called = output();

  protected readonly attempt = new Attempt();
  protected readonly brief = brief;
  protected readonly actions = resource({
    params: () => {
      const schema = this.schema();
      return { target: this.target(), path: this.path(), keys: schema ? placesOfActions(schema) : [''], version: this.rights.version() };
    },
    loader: async ({ params: { target, path, keys }, abortSignal }) => {
      const ofPlace = async (key: string) => {
        const actions = await this.api.callable(target, key ? descend(path, key) : path, abortSignal).catch(noneIfAbsent);
        return actions.map(action => ({
          action,
          title: (key ? `${label(key.split('/').at(-1)!)}: ` : '') + label(withoutModule(action.name)),
        }));
      };
      return (await Promise.all(keys.map(ofPlace))).flat();
    },
  });
  private readonly known = latest(this.actions, () => this.target() + formatPath(this.path()));
  protected readonly shown = computed(() => this.known()?.filter(({ action }) => !this.omitted().includes(withoutModule(action.name))));

  protected open(action: NodeAction): Promise<boolean> {
    return this.attempt.run(async () => (await openAction(this.injector, action)) && this.called.emit());
  }
}

function noneIfAbsent(error: unknown): NodeAction[] {
  if (Problem.from(error).status === 404) return [];
  throw error;
}

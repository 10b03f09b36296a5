import { Component, computed, inject, input, linkedSignal } from '@angular/core';
import { Router } from '@angular/router';
import { Basket } from '../../api/basket';
import { Session } from '../../api/session';
import { SYSTEM } from '../../api/targets';
import { url } from '../../api/url';
import { formatPath, parsePath } from '../../model/path';
import { Attempt } from '../../ui/attempt';
import { ProblemNote } from '../../ui/problem-note';
import { RowsTable } from '../../ui/rows-table';
import { Bulk } from '../../api/bulk';
import { PickControl } from '../../form/pick-control';
import { BulkActions } from '../../ui/bulk-actions';
import { ChangeMatches } from './change-matches';
import { Completions } from './completions';

/** A question over many targets. It is in the URL, so it can be shared. */
@Component({
  selector: 'tt-ask',
  imports: [BulkActions, ChangeMatches, PickControl, ProblemNote, RowsTable],
  templateUrl: './ask.html',
  styles:
    '.card, tt-problem { margin-top: 16px; } .fields { display: grid; grid-template-columns: repeat(auto-fit, minmax(220px, 1fr)); gap: 16px; align-items: end; } .fields label:not(.switch) { display: grid; gap: 4px; min-width: 0; } input { max-width: 100%; }',
})
export class AskPage {
  private readonly router = inject(Router);
  private readonly basket = inject(Basket);
  private readonly bulk = inject(Bulk);
  protected readonly session = inject(Session);
  readonly selector = input<string>();
  readonly path = input<string>();
  readonly filter = input<string>();
  readonly fields = input<string>();
  readonly devices = input<string>();
  /** Set if the user has come to change the matches. */
  readonly change = input<string>();

  protected readonly rows = url('/api/v1/rows');
  protected readonly attempt = new Attempt();
  protected readonly question = computed(() => ({
    selector: this.selector() || '*',
    path: this.path() ?? '',
    filter: this.filter() || undefined,
    fields: this.fields() || undefined,
    devices: this.devices() === 'true' || undefined,
  }));
  /** The form's values. */
  protected readonly typed = {
    selector: linkedSignal(() => this.selector() ?? ''),
    path: linkedSignal(() => this.path() ?? ''),
    filter: linkedSignal(() => this.filter() ?? ''),
    fields: linkedSignal(() => this.fields() ?? ''),
    devices: linkedSignal(() => this.devices() === 'true'),
  };
  /** Whether the answer belongs to the form. Otherwise an action would ignore a filter that was only typed. */
  protected readonly isAsked = computed(() =>
    (['selector', 'path', 'filter'] as const).every(name => this.typed[name]() === (this[name]() ?? '')),
  );
  protected readonly completions = new Completions(this.typed.selector, this.typed.path);
  protected readonly isChanging = linkedSignal(() => !!this.change());
  protected readonly selection = computed(() => {
    const question = this.question();
    return async () => [...new Set((await this.bulk.matches(question)).map(({ target }) => target))];
  });

  protected ask(): void {
    const queryParams = Object.fromEntries(Object.entries(this.typed).map(([name, value]) => [name, value() || undefined]));
    void this.router.navigate([], { queryParams, queryParamsHandling: 'merge' });
  }

  protected async save(event: Event, name: string): Promise<void> {
    event.preventDefault();
    const path = formatPath([...parsePath('/system/alarms'), { name: 'compliance-rule', keys: { name } }]);
    await this.attempt.run(async () => {
      await this.basket.add([{ operation: 'create', target: SYSTEM, path, value: this.question() }]);
      await this.router.navigate(['/changes']);
    });
  }
}

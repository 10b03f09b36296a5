import { Component, computed, inject, input } from '@angular/core';
import { Router } from '@angular/router';
import { Basket } from '../../api/basket';
import { Session } from '../../api/session';
import { SYSTEM } from '../../api/targets';
import { url } from '../../api/url';
import { formatPath, parsePath } from '../../model/path';
import { Attempt } from '../../ui/attempt';
import { ProblemNote } from '../../ui/problem-note';
import { RowsTable } from '../../ui/rows-table';

/** A question over many targets. It is in the URL, so it can be shared. */
@Component({
  selector: 'tt-ask',
  imports: [ProblemNote, RowsTable],
  templateUrl: './ask.html',
  styles:
    '.card, tt-problem { margin-top: 16px; } .fields { display: grid; grid-template-columns: repeat(auto-fit, minmax(220px, 1fr)); gap: 16px; align-items: end; } .fields label:not(.switch) { display: grid; gap: 4px; min-width: 0; } input { max-width: 100%; }',
})
export class AskPage {
  private readonly router = inject(Router);
  private readonly basket = inject(Basket);
  protected readonly session = inject(Session);
  readonly selector = input<string>();
  readonly path = input<string>();
  readonly filter = input<string>();
  readonly fields = input<string>();
  readonly devices = input<string>();

  protected readonly rows = url('/api/v1/rows');
  protected readonly attempt = new Attempt();
  protected readonly question = computed(() => ({
    selector: this.selector() || '*',
    path: this.path(),
    filter: this.filter() || undefined,
    fields: this.fields() || undefined,
    devices: this.devices() === 'true' || undefined,
  }));

  protected ask(event: Event): void {
    event.preventDefault();
    void this.router.navigate([], { queryParams: Object.fromEntries(new FormData(event.target as HTMLFormElement)) });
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

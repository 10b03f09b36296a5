import { Component, computed, inject, input, linkedSignal } from '@angular/core';
import { Basket } from '@portal/api/basket';
import { Http } from '@portal/api/http';
import { url } from '@portal/api/url';
import { AllowLists } from '@portal/form/allow-lists';
import { Spot } from '@portal/form/hinted';
import { hostOf } from '@portal/model/guide';
import { parsePath } from '@portal/model/path';
import { Attempt } from '@portal/ui/attempt';
import { ProblemNote } from '@portal/ui/problem-note';

const HOSTS = parsePath('/system/alarms/host');

/** Sends a test through the route that a form holds, before it is committed. */
@Component({
  selector: 'tt-route-test',
  imports: [ProblemNote],
  template: `
    <div><button type="button" class="button" [disabled]="attempt.isBusy()" (click)="run()">Send a test</button></div>
    @if (attempt.failure(); as error) {
      <tt-problem [error]="error" />
    }
    <p role="status">{{ result() }}</p>
  `,
  styles: ':host { display: grid; gap: 6px; margin-top: 10px; font-size: 13px; overflow-wrap: anywhere; } p { color: var(--good); }',
})
export class RouteTest {
  private readonly http = inject(Http);
  private readonly basket = inject(Basket);
  private readonly lists = inject(AllowLists);
  readonly spot = input.required<Spot>();

  protected readonly attempt = new Attempt();
  private readonly typed = computed(() => JSON.stringify(this.spot().typed));
  protected readonly result = linkedSignal({ source: this.typed, computation: () => '' });

  protected async run(): Promise<void> {
    const [{ leaf, typed }, asked] = [this.spot(), this.typed()];
    this.result.set('');
    await this.attempt.run(async () => {
      // The guide allows the receiver's host only when it is sent.
      const allowing = await this.lists.adding(hostsIn(typed).map(value => ({ list: HOSTS, value })));
      const address = url('/api/v1/alarm-routes/{name}/test', { name: leaf.at(-2)!.keys['name'] });
      const { result } = await this.http.post(address, { operations: [...typed, ...allowing] }, this.basket.view());
      if (asked === this.typed()) this.result.set(result);
    });
  }
}

function hostsIn(node: object): string[] {
  return Object.entries(node).flatMap(([name, value]: [string, unknown]) => {
    if (typeof value !== 'string') return value && typeof value === 'object' ? hostsIn(value) : [];
    return name === 'server' ? [value] : name.endsWith('url') ? (hostOf(value) ?? []) : [];
  });
}

import { Component, computed, inject, input, resource } from '@angular/core';
import { RouterLink } from '@angular/router';
import { Target } from '../../api/targets';
import { mayUndo } from '../../api/rights';
import { Transactions } from '../../api/transactions';
import { Ago } from '../../ui/ago';
import { latest } from '../../ui/latest';
import { Sync } from '../../ui/sync';

/** A target whose configuration is not in effect: why, and who changed it last. */
@Component({
  selector: 'tt-stuck-target',
  imports: [Ago, RouterLink, Sync],
  template: `
    <div class="row">
      <h2><a [routerLink]="['/targets', target().name]">{{ target().name }}</a></h2>
      <tt-sync [state]="target().state" />
      <div class="grow"></div>
      @if (mayUndo() && target().state?.sync === 'refused' && last(); as change) {
        <a class="button" [routerLink]="['/history', change.transaction]" [queryParams]="{ undo: true }">Undo the last change</a>
      }
    </div>
    <p>{{ reason() }}</p>
    @if (last(); as change) {
      <p class="soft">Last changed by {{ change.principal }}, <tt-ago [time]="change.time" />@if (change.comment) {: &ldquo;<a [routerLink]="['/history', change.transaction]">{{ change.comment }}</a>&rdquo;}</p>
    }
  `,
  styles: 'p { margin-top: 4px; }',
})
export class StuckTarget {
  private readonly transactions = inject(Transactions);
  readonly target = input.required<Target>();

  protected readonly mayUndo = mayUndo(computed(() => [this.target().name]));
  private readonly change = resource({
    params: () => this.target(),
    loader: async ({ params: { name }, abortSignal }) => (await this.transactions.list({ target: name, limit: 1 }, abortSignal)).transactions[0],
  });
  protected readonly last = latest(this.change, () => this.target().name);
  protected readonly reason = computed(() => {
    const { sync, 'last-error': error = '' } = this.target().state ?? {};
    const answer = error.replace(/^[A-Z_]+: /, ''); // the code of gNMI
    if (sync === 'refused') return `Its backend does not take the configuration: ${answer}`;
    if (sync === 'unreachable') return `The server keeps the configuration and sends it when there is a connection. ${answer}`;
    if (sync === 'drifted') return 'Somebody has changed its backend. You can correct that, or take it over.';
    if (sync === 'not-verified') return `It is not known whether its backend has the configuration: ${answer}`;
    return 'Its backend has not confirmed the configuration yet.';
  });
}

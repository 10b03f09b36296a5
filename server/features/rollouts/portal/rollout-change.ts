import { Component, computed, inject, input, linkedSignal, resource } from '@angular/core';
import { RouterLink } from '@angular/router';
import { editsOf, Transactions } from '@portal/api/transactions';
import { asTitle } from '@portal/model/comments';
import { EditsTable } from '@portal/ui/edits-table';
import { ProblemNote } from '@portal/ui/problem-note';
import { Rollout } from './rollouts-api';

/** The difference that a rollout has made, one transaction at a time. */
@Component({
  selector: 'tt-rollout-change',
  imports: [EditsTable, ProblemNote, RouterLink],
  template: `
    <div class="row">
      <h2 class="grow">The change</h2>
      @if (index() && rollout().transactions?.length !== 1) {
        <select #choice class="input" aria-label="Transaction" (change)="index.set(+choice.value)">
          @for (one of rollout().transactions; track one) {
            <option [value]="one">Transaction {{ $index + 1 }} of {{ $count }}</option>
          }
        </select>
      }
    </div>
    <p class="soft">{{ rollout().comment ?? rollout().title }}</p>
    @if (change.error(); as error) {
      <tt-problem [error]="error" canRetry (retry)="change.reload()" />
    } @else if (change.value(); as made) {
      <a [routerLink]="['/history', index()]">{{ made.comment || 'Open in the history' }}</a>
      <tt-edits-table [edits]="made.edits" [canUndo]="false" />
    }
  `,
  styles: `
    :host {
      display: grid;
      gap: 6px;
      overflow-wrap: anywhere;
    }
    select {
      width: auto;
    }
    tt-edits-table {
      position: relative;
      max-height: 35vh;
      overflow-y: auto;
    }
  `,
})
export class RolloutChange {
  private readonly transactions = inject(Transactions);
  readonly rollout = input.required<Rollout>();

  private readonly first = computed(() => this.rollout().transactions?.[0]);
  protected readonly index = linkedSignal(() => this.first());
  protected readonly change = resource({
    params: () => this.index(),
    loader: async ({ params, abortSignal }) => {
      const { comment, targets } = await this.transactions.get(params, abortSignal);
      return { comment: asTitle(comment), edits: editsOf(targets) };
    },
  });
}

import { Component, computed, inject, input, resource } from '@angular/core';
import { RouterLink } from '@angular/router';
import { Problem } from '@portal/api/problem';
import { ProblemNote } from '@portal/ui/problem-note';
import { Rollouts } from './rollouts-api';
import { VerificationTable } from './verification';

/** The verification of a transaction, on its page in the history. Most have none. */
@Component({
  selector: 'tt-transaction-verification',
  imports: [ProblemNote, RouterLink, VerificationTable],
  template: `
    @if (result.error(); as error) {
      <tt-problem [error]="error" canRetry (retry)="result.reload()" />
    } @else if (result.value(); as one) {
      <tt-verification class="card" [result]="one"><a [routerLink]="['/rollouts', one.rollout]">Its rollout</a></tt-verification>
    }
  `,
  styles: ':host { display: contents; } .card { margin-top: 16px; }',
})
export class TransactionVerification {
  private readonly api = inject(Rollouts);
  readonly transaction = input.required<{ transaction: number }>();

  private readonly index = computed(() => this.transaction().transaction);
  protected readonly result = resource({
    params: () => this.index(),
    loader: ({ params, abortSignal }) =>
      this.api.verification(params, abortSignal).catch((error: unknown) => {
        if (Problem.from(error).status !== 404) throw error;
        return undefined;
      }),
  });
}

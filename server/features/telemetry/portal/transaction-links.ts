import { Component, computed, inject, input, resource } from '@angular/core';
import { Telemetry } from './telemetry-api';
import { Transaction } from '@portal/api/transactions';
import { LinkList } from './link-list';

/** The links of the objects that a transaction changed. */
@Component({
  selector: 'tt-transaction-links',
  imports: [LinkList],
  template: '<tt-link-list [links]="links.hasValue() ? links.value() : undefined" [hasFullNames]="true" />',
})
export class TransactionLinks {
  private readonly api = inject(Telemetry);
  readonly transaction = input.required<Transaction>();

  protected readonly links = resource({
    params: computed(() => this.transaction().transaction),
    loader: ({ params, abortSignal }) => this.api.transactionLinks(params, abortSignal),
  });
}

import { Component, computed, inject, input, resource } from '@angular/core';
import { RouterLink } from '@angular/router';
import { DeviceActions } from '../../action/device-actions';
import { DeviceTest } from '../../action/device-test';
import { Archive } from '../../api/archive';
import { Events, isAbout } from '../../api/events';
import { Targets } from '../../api/targets';
import { Transactions } from '../../api/transactions';
import { labelSelector } from '../../model/labels';
import { Ago } from '../../ui/ago';
import { Cards } from '../../ui/cards';
import { ChangeTitle } from '../../ui/change-title';
import { latest } from '../../ui/latest';
import { refresh } from '../../ui/refresh';
import { renewal } from '../../ui/renewal';
import { DriftCard } from './drift-card';

const LINES_MAX = 3;
/** A drift check with the same result has no event. */
const PACE = 5000;

/** The address, labels, drift and last changes of a device. Other targets show nothing. */
@Component({
  selector: 'tt-device-cards',
  imports: [Ago, Cards, ChangeTitle, DeviceActions, DeviceTest, DriftCard, RouterLink],
  templateUrl: './device-cards.html',
  styles: `
    .catalogue {
      grid-template-columns: repeat(auto-fit, minmax(min(100%, 270px), 1fr));
      overflow-wrap: anywhere;
    }
    dl {
      display: grid;
      grid-template-columns: max-content minmax(0, 1fr);
      gap: 5px 16px;
    }
    dt {
      color: var(--soft);
    }
  `,
})
export class DeviceCards {
  private readonly archive = inject(Archive);
  private readonly targets = inject(Targets);
  private readonly transactions = inject(Transactions);
  readonly target = input.required<string>();

  protected readonly selectorOf = labelSelector;
  protected readonly present = resource({
    params: () => this.target(),
    loader: ({ params, abortSignal }) => this.targets.get(params, abortSignal),
  });
  private readonly shown = latest(this.present, this.target);
  protected readonly device = computed(() => {
    const one = this.shown();
    return one?.state?.sync && one.state.sync !== 'none' && !one.connection?.['adapter'] ? one : undefined;
  });
  /** Changes with each revision, but not with each report of state. */
  private readonly version = computed(() => {
    const one = this.device();
    return one && `${one.name} ${one.revision}`;
  });
  protected readonly changes = resource({
    params: this.version,
    loader: async ({ abortSignal }) =>
      (await this.transactions.list({ target: this.target(), limit: LINES_MAX }, abortSignal)).transactions,
  });
  private readonly versions = resource({
    params: () => this.device() && `${this.version()} ${this.device()?.state?.connection} ${this.device()?.connection?.['archive']}`,
    loader: ({ abortSignal }) => this.archive.versions(this.target(), 1, abortSignal),
  });
  protected readonly archiveProblem = computed(() => (this.versions.hasValue() ? this.versions.value().problem : undefined));

  constructor() {
    inject(Events).on(event => isAbout(this.target())(event), renewal(this.present));
    refresh(() => this.device() && this.present.reload(), PACE);
  }
}

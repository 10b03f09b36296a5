import { Component, computed, inject, resource, signal } from '@angular/core';
import { RouterLink } from '@angular/router';
import { Attention } from '../../frame/attention';
import { Connection } from '../../api/connection';
import { SEVERITIES } from '../../model/alarms';
import { latest } from '../../ui/latest';
import { ProblemNote } from '../../ui/problem-note';
import { AlarmRow } from './alarm-row';

/** The alarms that stand, the worst first; those that are closed or shelved are folded away. */
@Component({
  selector: 'tt-alarm-section',
  imports: [AlarmRow, ProblemNote, RouterLink],
  templateUrl: './alarm-section.html',
  styles: `
    :host {
      display: grid;
      grid-template-columns: minmax(0, 1fr);
      gap: 10px;
      margin-top: 12px;
    }
    ul.card {
      padding-block: 0;
    }
    ul.card > li {
      padding-block: 12px;
    }
    ul.card > li + li {
      border-top: 1px solid var(--line);
    }
    .unchecked {
      border-color: var(--waiting);
      background: var(--waiting-soft);
      overflow-wrap: anywhere;
    }
    summary {
      color: var(--soft);
      cursor: pointer;
    }
    details > ul {
      margin-top: 10px;
    }
    a {
      text-decoration: underline;
    }
  `,
})
export class AlarmSection {
  protected readonly attention = inject(Attention);
  protected readonly connection = inject(Connection);
  protected readonly list = this.attention.alarms.value;
  protected readonly open = computed(() => this.list()?.alarms.filter(one => one.operatorState !== 'closed') ?? []);
  protected readonly closed = computed(() => this.list()?.alarms.filter(one => one.operatorState === 'closed') ?? []);
  protected readonly counts = computed(() =>
    SEVERITIES.filter(severity => this.list()?.counts[severity])
      .map(severity => `${this.list()!.counts[severity]} ${severity}`)
      .join(', '),
  );
  protected readonly showsShelved = signal(false);
  protected readonly shelf = resource({
    params: () => (this.showsShelved() ? this.list()?.counts['shelved'] : undefined),
    loader: ({ abortSignal }) => this.attention.list(true, abortSignal),
  });
  protected readonly shelved = latest(this.shelf);

  protected renew(): void {
    void this.attention.alarms.now();
  }
}

import { Component, computed, inject, resource, signal } from '@angular/core';
import { ActivatedRoute, RouterLink } from '@angular/router';
import { Attention } from '../../frame/attention';
import { Connection } from '../../api/connection';
import { openCount, SEVERITIES, USUAL_LABEL, worstFirst } from '../../model/alarms';
import { latest } from '../../ui/latest';
import { ProblemNote } from '../../ui/problem-note';
import { SelectorBox } from '../../ui/selector-box';
import { AlarmGroup } from './alarm-group';
import { AlarmRow } from './alarm-row';

const FEW = 5;

/** The alarms that stand, the worst first; those that are closed or shelved are folded away. */
@Component({
  selector: 'tt-alarm-section',
  imports: [AlarmGroup, AlarmRow, ProblemNote, RouterLink, SelectorBox],
  templateUrl: './alarm-section.html',
  styles: `
    :host {
      display: grid;
      grid-template-columns: minmax(0, 1fr);
      gap: 10px;
      margin-top: 12px;
    }
    .filters {
      display: grid;
      grid-template-columns: repeat(auto-fit, minmax(min(100%, 300px), 1fr));
      gap: 10px 24px;
    }
    .filters label {
      display: flex;
      align-items: center;
      gap: 10px;
      color: var(--soft);
      white-space: nowrap;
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
    .unchecked:last-child {
      margin-bottom: 16px;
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
  protected readonly selector = signal(inject(ActivatedRoute).snapshot.queryParamMap.get('alarms') ?? '');
  /** Read again with each poll of all alarms, which the heading and the menu go on counting. */
  protected readonly selected = resource({
    params: () => (this.selector() ? { selector: this.selector(), all: this.attention.alarms.value() } : undefined),
    loader: ({ params, abortSignal }) => this.attention.list(false, abortSignal, params.selector),
  });
  private readonly lastSelected = latest(this.selected, this.selector);
  protected readonly list = computed(() => (this.selector() ? this.lastSelected() : this.attention.alarms.value()));
  protected readonly offersSelector = computed(() => {
    const all = this.attention.alarms.value();
    return !!this.selector() || (!!all && Math.max(all.total, openCount(all)) > FEW);
  });
  protected readonly usualLabel = USUAL_LABEL;
  protected readonly rows = computed(() => worstFirst(this.list()));
  protected readonly closed = computed(() => this.list()?.alarms.filter(one => one.operatorState === 'closed') ?? []);
  protected readonly counts = computed(() =>
    SEVERITIES.filter(severity => this.list()?.counts[severity])
      .map(severity => `${this.list()!.counts[severity]} ${severity}`)
      .join(', '),
  );
  protected readonly showsShelved = signal(false);
  protected readonly shelf = resource({
    params: () => (this.showsShelved() ? this.list()?.counts['shelved'] : undefined),
    loader: ({ abortSignal }) => this.attention.list(true, abortSignal, this.selector()),
  });
  protected readonly shelved = latest(this.shelf);

  protected renew(): void {
    void this.attention.alarms.now();
  }
}

import { Component, computed, inject, linkedSignal, resource, signal } from '@angular/core';
import { RouterLink } from '@angular/router';
import { Events } from '../../api/events';
import { Session } from '../../api/session';
import { Targets } from '../../api/targets';
import { formatPath, parsePath } from '../../model/path';
import { Empty } from '../../ui/empty';
import { Icon } from '../../ui/icon';
import { latest } from '../../ui/latest';
import { ProblemNote } from '../../ui/problem-note';
import { renewal } from '../../ui/renewal';
import { SelectorBox } from '../../ui/selector-box';
import { Sync } from '../../ui/sync';

const PAGE = 100;
const OUT_OF_SYNC = 'drifted,pending,refused,unreachable,not-verified,held';

/** Everything that can be configured, and whether it is in effect. */
@Component({
  selector: 'tt-targets',
  imports: [Empty, Icon, ProblemNote, RouterLink, SelectorBox, Sync],
  templateUrl: './targets.html',
  styles: '.card, tt-problem { margin-top: 16px; } .server, .pager, .filters { margin-top: 14px; } .filters > * { flex: 1 1 160px; } .connection { white-space: nowrap; }',
})
export class TargetsPage {
  private readonly api = inject(Targets);
  protected readonly session = inject(Session);
  protected readonly selector = signal('');
  protected readonly search = signal('');
  protected readonly onlyOutOfSync = signal(false);
  /** Null without one. */
  protected readonly filter = computed(() =>
    this.selector() || this.search() || this.onlyOutOfSync()
      ? { selector: this.selector() || '*', search: this.search() || undefined, sync: this.onlyOutOfSync() ? OUT_OF_SYNC : undefined }
      : null,
  );
  /** The server's cursors that led to the page, one for each page before it. */
  protected readonly way = linkedSignal({ source: this.filter, computation: (): string[] => [] });
  protected readonly all = resource({
    params: () => ({ filter: this.filter(), page: { limit: PAGE, cursor: this.way().at(-1) } }),
    loader: ({ params: { filter, page }, abortSignal }) => (filter ? this.api.select({ ...filter, ...page }, abortSignal) : this.api.page(page, abortSignal)),
  });
  protected readonly shown = latest(this.all);

  constructor() {
    inject(Events).on(
      ({ name }) => name === 'target' || name === 'target-gone',
      renewal(this.all),
    );
  }

  protected next(cursor: string): void {
    this.way.update(way => [...way, cursor]);
  }

  protected back(): void {
    this.way.update(way => way.slice(0, -1));
  }

  /** Its entry in the configuration of the server: model, description, connection. */
  protected entry(name: string): { path: string } {
    return { path: formatPath([...parsePath('/system/targets'), { name: 'target', keys: { name } }]) };
  }
}

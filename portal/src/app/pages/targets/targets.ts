import { Component, computed, inject, input, linkedSignal, resource } from '@angular/core';
import { Router, RouterLink } from '@angular/router';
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
import { BulkActions } from '../../ui/bulk-actions';
import { Attempt } from '../../ui/attempt';
import { Problem } from '../../api/problem';

const PAGE = 100;
const SELECTOR_MAX = 4096;
const OUT_OF_SYNC = 'drifted,pending,refused,unreachable,not-verified,held';

/** Everything that can be configured, and whether it is in effect. */
@Component({
  selector: 'tt-targets',
  imports: [BulkActions, Empty, Icon, ProblemNote, RouterLink, SelectorBox, Sync],
  templateUrl: './targets.html',
  styles: '.card, tt-problem { margin-top: 16px; } .server, .pager, .filters { margin-top: 14px; } .filters > * { flex: 1 1 160px; } .connection { white-space: nowrap; } .labels { max-height: 3lh; overflow: hidden; overflow-wrap: anywhere; }',
})
export class TargetsPage {
  private readonly api = inject(Targets);
  protected readonly session = inject(Session);
  private readonly router = inject(Router);
  /** The filters are in the URL, so that Back keeps them. */
  readonly selector = input<string>();
  readonly search = input<string>();
  readonly sync = input<string>();

  protected readonly outOfSync = OUT_OF_SYNC;
  /** Null without one. */
  protected readonly filter = computed(() =>
    this.selector() || this.search() || this.sync()
      ? { selector: this.selector() || '*', search: this.search()?.trim() || undefined, sync: this.sync() || undefined }
      : null,
  );
  /** The server's cursors that led to the page, one for each page before it. */
  protected readonly way = linkedSignal({ source: this.filter, computation: (): string[] => [] });
  protected readonly all = resource({
    params: () => ({ filter: this.filter(), page: { limit: PAGE, cursor: this.way().at(-1) } }),
    loader: ({ params: { filter, page }, abortSignal }) => (filter ? this.api.select({ ...filter, ...page }, abortSignal) : this.api.page(page, abortSignal)),
  });
  protected readonly shown = latest(this.all);
  protected readonly selection = computed(() => {
    const filter = this.filter() ?? { selector: '*' };
    return async () => (await this.api.selectAll(filter)).map(({ name }) => name);
  });
  protected readonly attempt = new Attempt();

  constructor() {
    inject(Events).on(
      ({ name }) => name === 'target' || name === 'target-gone',
      renewal(this.all),
    );
  }

  protected narrow(name: 'selector' | 'search' | 'sync', value: string): void {
    void this.router.navigate([], { queryParams: { [name]: value || undefined }, queryParamsHandling: 'merge', replaceUrl: true });
  }

  /** A selector cannot express the other filters, so their matches are named. */
  protected change(): Promise<boolean> {
    return this.attempt.run(async () => {
      const selector = this.search() || this.sync() ? `trimtab/name in (${(await this.selection()()).join(',')})` : this.selector();
      if (selector && selector.length > SELECTOR_MAX) throw new Problem(0, { title: 'Too many targets', detail: 'Select them by labels alone, or narrow the filter.' });
      await this.router.navigate(['/ask'], { queryParams: { selector, change: true } });
    });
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

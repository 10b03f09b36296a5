import { Component, computed, inject, input, linkedSignal, resource } from '@angular/core';
import { RouterLink } from '@angular/router';
import type { components } from '@api';
import { Http, Query, search } from '../api/http';
import { readable } from '../model/values';
import { Ago } from './ago';
import { latest } from './latest';
import { ProblemNote } from './problem-note';
import { MessagePipe } from './message-pipe';
import { someNames } from '../model/names';

const PAGE = 100;

/** The answer to a question over many targets, page by page. */
@Component({
  selector: 'tt-rows-table',
  imports: [Ago, MessagePipe, ProblemNote, RouterLink],
  templateUrl: './rows-table.html',
  styles: '.card, .row, tt-problem { margin-top: 16px; } .tight { overflow-x: auto; } p, td { overflow-wrap: anywhere; }',
})
export class RowsTable {
  private readonly http = inject(Http);
  readonly url = input.required<string>();
  readonly query = input<Query>({});
  readonly hasSince = input(false);
  protected readonly readable = readable;
  protected readonly someNames = someNames;

  /** The cursors that led to the page. */
  protected readonly way = linkedSignal({ source: () => [this.url(), this.query()], computation: (): string[] => [] });
  protected readonly page = resource({
    params: () => ({ url: this.url(), query: { ...this.query(), limit: PAGE, cursor: this.way().at(-1) } }),
    loader: async ({ params: { url, query }, abortSignal }) =>
      (await this.http.send<components['schemas']['Rows']>('GET', url, { query, signal: abortSignal })).body,
  });

  /** It stays while another page loads. */
  private readonly last = latest(this.page);
  readonly firstTarget = computed(() => this.last()?.rows.at(0)?.target);

  protected next(cursor: string): void {
    this.way.update(way => [...way, cursor]);
  }

  protected back(): void {
    this.way.update(way => way.slice(0, -1));
  }

  protected file(format: 'csv' | 'xlsx'): string {
    return this.url() + search({ ...this.query(), format });
  }
}

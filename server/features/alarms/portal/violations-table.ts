import { Component, inject, input, linkedSignal, resource } from '@angular/core';
import { RouterLink } from '@angular/router';
import type { components } from '@api';
import { Http, search } from '@portal/api/http';
import { readable } from '@portal/model/values';
import { Ago } from '@portal/ui/ago';
import { ProblemNote } from '@portal/ui/problem-note';
import { MessagePipe } from '@portal/ui/message-pipe';
import { someNames } from '@portal/model/names';

const PAGE = 100;

/** The places that violate a compliance rule, page by page. */
@Component({
  selector: 'tt-violations-table',
  imports: [Ago, MessagePipe, ProblemNote, RouterLink],
  templateUrl: './violations-table.html',
  styles: '.card, .row, tt-problem { margin-top: 16px; } .tight { overflow-x: auto; } p, td { overflow-wrap: anywhere; }',
})
export class ViolationsTable {
  private readonly http = inject(Http);
  readonly url = input.required<string>();
  protected readonly readable = readable;
  protected readonly someNames = someNames;

  /** The cursors that led to the page. */
  protected readonly way = linkedSignal({ source: this.url, computation: (): string[] => [] });
  protected readonly page = resource({
    params: () => ({ url: this.url(), query: { limit: PAGE, cursor: this.way().at(-1) } }),
    loader: async ({ params: { url, query }, abortSignal }) =>
      (await this.http.send<components['schemas']['Rows']>('GET', url, { query, signal: abortSignal })).body,
  });

  protected next(cursor: string): void {
    this.way.update(way => [...way, cursor]);
  }

  protected back(): void {
    this.way.update(way => way.slice(0, -1));
  }

  protected file(format: 'csv' | 'xlsx'): string {
    return this.url() + search({ format });
  }
}

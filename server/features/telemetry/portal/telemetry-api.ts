import { inject, Injectable } from '@angular/core';
import { Basket } from '@portal/api/basket';
import { Operation } from '@portal/api/change-sets';
import { Http } from '@portal/api/http';
import { AnswerOf, QueryOf, url } from '@portal/api/url';
import { Usage } from './usage';

export type Dial = AnswerOf<'/api/v1/targets/{target}/dials', 'get'>['dials'][number];
type History = '/api/v1/targets/{target}/dials/history';
export type Links = AnswerOf<'/api/v1/targets/{target}/links', 'get'>;
export type Preview = AnswerOf<'/api/v1/dials/{name}/preview', 'post'>;
export type Timeline = AnswerOf<'/api/v1/transactions/{index}/timeline', 'get'>;

/** Measurements, links to logs, and the stages of transactions. */
@Injectable({ providedIn: 'root' })
export class Telemetry {
  private readonly http = inject(Http);
  private readonly basket = inject(Basket);

  /** Returns the dials of one object, without those of the entries in its lists. */
  async dials(target: string, path: string, signal?: AbortSignal): Promise<Dial[]> {
    return (await this.http.get(url('/api/v1/targets/{target}/dials', { target }), { path, lists: false }, signal)).dials;
  }

  /** The result has the `time` of the answer by the server's clock. */
  async history(target: string, query: QueryOf<History, 'get'>, signal?: AbortSignal) {
    const history = url('/api/v1/targets/{target}/dials/history', { target });
    const { body, headers } = await this.http.send<AnswerOf<History, 'get'>>('GET', history, { query, signal });
    return { ...body, time: Date.parse(headers.get('Date') ?? '') || Date.now() };
  }

  usage(target: string, query: QueryOf<'/api/v1/targets/{target}/usage', 'get'>, signal?: AbortSignal): Promise<Usage> {
    return this.http.get(url('/api/v1/targets/{target}/usage', { target }), query, signal);
  }

  /** Runs the query of a dial as the basket and these operations would leave it. */
  preview(name: string, operations: Operation[]): Promise<Preview> {
    return this.http.post(url('/api/v1/dials/{name}/preview', { name }), { operations }, this.basket.view());
  }

  links(target: string, query: QueryOf<'/api/v1/targets/{target}/links', 'get'>, signal?: AbortSignal): Promise<Links> {
    return this.http.get(url('/api/v1/targets/{target}/links', { target }), query, signal);
  }

  transactionLinks(index: number, signal?: AbortSignal): Promise<Links> {
    return this.http.get(url('/api/v1/transactions/{index}/links', { index }), undefined, signal);
  }

  timeline(index: number, signal?: AbortSignal): Promise<Timeline> {
    return this.http.get(url('/api/v1/transactions/{index}/timeline', { index }), undefined, signal);
  }
}

import { inject, Injectable } from '@angular/core';
import { Basket } from '@portal/api/basket';
import { Operation } from '@portal/api/change-sets';
import { Http } from '@portal/api/http';
import { AnswerOf, url } from '@portal/api/url';

export type Dial = AnswerOf<'/api/v1/targets/{target}/dials', 'get'>['dials'][number];
export type Point = AnswerOf<'/api/v1/targets/{target}/dials/history', 'get'>['points'][number];
export type Preview = AnswerOf<'/api/v1/dials/{name}/preview', 'post'>;
export type Timeline = AnswerOf<'/api/v1/transactions/{index}/timeline', 'get'>;

/** Measurements, and the stages of transactions. */
@Injectable({ providedIn: 'root' })
export class Telemetry {
  private readonly http = inject(Http);
  private readonly basket = inject(Basket);

  /** Those of one object, without those of the entries in its lists. */
  async dials(target: string, path: string, signal?: AbortSignal): Promise<Dial[]> {
    return (await this.http.get(url('/api/v1/targets/{target}/dials', { target }), { path, lists: false }, signal)).dials;
  }

  async lastHour(target: string, path: string, signal?: AbortSignal): Promise<Point[]> {
    return (await this.http.get(url('/api/v1/targets/{target}/dials/history', { target }), { path }, signal)).points;
  }

  /** Runs the query of a dial as the basket and these operations would leave it. */
  preview(name: string, operations: Operation[]): Promise<Preview> {
    return this.http.post(url('/api/v1/dials/{name}/preview', { name }), { operations }, this.basket.view());
  }

  timeline(index: number, signal?: AbortSignal): Promise<Timeline> {
    return this.http.get(url('/api/v1/transactions/{index}/timeline', { index }), undefined, signal);
  }
}

import { inject, Injectable } from '@angular/core';
import { Http } from './http';
import { AnswerOf, url } from './url';

export type Dial = AnswerOf<'/api/v1/targets/{target}/dials', 'get'>['dials'][number];
export type Point = AnswerOf<'/api/v1/targets/{target}/dials/history', 'get'>['points'][number];
export type Timeline = AnswerOf<'/api/v1/transactions/{index}/timeline', 'get'>;

/** Measurements, and the stages of transactions. */
@Injectable({ providedIn: 'root' })
export class Telemetry {
  private readonly http = inject(Http);

  /** Those of one object, without those of the entries in its lists. */
  async dials(target: string, path: string, signal?: AbortSignal): Promise<Dial[]> {
    return (await this.http.get(url('/api/v1/targets/{target}/dials', { target }), { path, lists: false }, signal)).dials;
  }

  async lastHour(target: string, path: string, signal?: AbortSignal): Promise<Point[]> {
    return (await this.http.get(url('/api/v1/targets/{target}/dials/history', { target }), { path }, signal)).points;
  }

  timeline(index: number, signal?: AbortSignal): Promise<Timeline> {
    return this.http.get(url('/api/v1/transactions/{index}/timeline', { index }), undefined, signal);
  }
}

import { inject, Injectable } from '@angular/core';
import { formatPath, Path } from '../model/path';
import { Protocol } from '../model/schema';
import { Basket } from './basket';
import { Operation } from './change-sets';
import { Http } from './http';
import { Problem } from './problem';
import { AnswerOf, url } from './url';

export type ConnectionOutcome = AnswerOf<'/api/v1/targets/{target}/connection-test', 'post'>;

/** The connection that a test is about. */
export interface Tested {
  protocol?: Protocol;
  family?: 'openconfig' | 'all';
  url?: string;
  credentials?: string;
  proxy?: string;
  backend?: string;
}

/** What the server tries out with somebody's changes and with what a form holds. Nothing is kept. */
@Injectable({ providedIn: 'root' })
export class Trials {
  private readonly http = inject(Http);
  private readonly basket = inject(Basket);

  /** Nothing where the leaf would have none. */
  async value(target: string, leaf: Path, operations: Operation[]): Promise<unknown> {
    const query = { path: formatPath(leaf), ...this.basket.view() };
    try {
      return (await this.http.post(url('/api/v1/targets/{target}/tried-value', { target }), { operations }, query)).value;
    } catch (error) {
      if (Problem.from(error).status !== 404) throw error;
      return undefined;
    }
  }

  connection(target: string, what: Tested, operations: Operation[]): Promise<ConnectionOutcome> {
    const query = { ...what, ...this.basket.view() };
    return this.http.post(url('/api/v1/targets/{target}/connection-test', { target }), { operations }, query);
  }
}

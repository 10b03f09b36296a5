import { inject, Injectable } from '@angular/core';
import { Http } from './http';
import { AnswerOf, QueryOf, url } from './url';

type Results = AnswerOf<'/api/v1/search', 'get'>;
export type { Hit } from '../model/api-types';

@Injectable({ providedIn: 'root' })
export class Search {
  private readonly http = inject(Http);

  find(q: string, query: Omit<QueryOf<'/api/v1/search', 'get'>, 'q'>, signal?: AbortSignal): Promise<Results> {
    return this.http.get(url('/api/v1/search'), { q, ...query }, signal);
  }
}

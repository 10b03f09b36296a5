import { inject, Injectable } from '@angular/core';
import type { components } from '@api';
import { Http } from './http';
import { Problem } from './problem';
import { Targets } from './targets';
import { QueryOf, url } from './url';

export type BackendOutcome = components['schemas']['BackendOutcomes']['targets'][number];
export type Rows = components['schemas']['Rows'];
export type BulkTask = 'compare' | 'preview' | 'import';
export type Question = NonNullable<QueryOf<'/api/v1/rows', 'get'>>;

/** So many names fit into one selector and one page. */
export const WAVE_MAX = 50;
/** The most operations of a change set. */
const ROWS_MAX = 5000;

/** Requests about many targets. */
@Injectable({ providedIn: 'root' })
export class Bulk {
  private readonly http = inject(Http);
  private readonly targets = inject(Targets);

  async page(query: Question, signal?: AbortSignal): Promise<Rows> {
    return (await this.http.send<Rows>('GET', url('/api/v1/rows'), { query, signal })).body;
  }

  /** All matches of a question. Fails if they are too many to work on. */
  async matches(question: Question): Promise<Rows['rows']> {
    const { rows, next } = await this.page({ ...question, limit: ROWS_MAX });
    const detail = `The portal works on at most ${ROWS_MAX} matches at once. Narrow the question, or use the command line with -l.`;
    if (next) throw new Problem(0, { title: 'Too many matches', detail });
    return rows;
  }

  /** Handles up to `WAVE_MAX` targets. A target without a backend has no outcome. */
  async run(task: BulkTask, targets: string[]): Promise<BackendOutcome[]> {
    const selector = `trimtab/name in (${targets.join(',')})`;
    const answer =
      task === 'compare'
        ? this.http.get(url('/api/v1/drift'), { selector })
        : this.http.post(url('/api/v1/import'), undefined, { selector, 'dry-run': task === 'preview' });
    try {
      return (await answer).targets;
    } catch (error) {
      if (Problem.from(error).type === 'failed-precondition' && (await this.countWithoutBackend(selector)) === targets.length) return [];
      throw error;
    }
  }

  private async countWithoutBackend(selector: string): Promise<number> {
    return (await this.targets.select({ selector, sync: 'none', limit: 1 })).count;
  }
}

import { inject, Injectable } from '@angular/core';
import type { components } from '@api';
import { formatPath, Path } from '../model/path';
import { Http } from './http';
import { Transaction } from './transactions';
import { url } from './url';

/** Which transaction it was, who made it, when and why. */
export type Cause = Pick<Transaction, 'transaction' | 'time' | 'principal' | 'comment'>;

/** Who set the leaves at a place last. */
export type Blame = components['schemas']['Blame'];

/** Who has set the values of a target. */
@Injectable({ providedIn: 'root' })
export class Past {
  private readonly http = inject(Http);

  blame(target: string, path: Path, signal?: AbortSignal): Promise<Blame> {
    return this.http.get(url('/api/v1/targets/{target}/blame', { target }), { path: formatPath(path) }, signal);
  }
}

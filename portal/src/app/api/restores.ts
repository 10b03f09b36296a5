import { inject, Injectable } from '@angular/core';
import type { components } from '@api';
import { Http } from './http';
import { url } from './url';

export type RestoreReport = components['schemas']['RestoreReport'];

/** What the last restore has brought back. */
@Injectable({ providedIn: 'root' })
export class Restores {
  private readonly http = inject(Http);

  report(signal?: AbortSignal): Promise<RestoreReport> {
    return this.http.get(url('/api/v1/restore-report'), undefined, signal);
  }

  resume(work: string): Promise<RestoreReport> {
    return this.http.post(url('/api/v1/restore-report/resume'), undefined, { work });
  }

  acknowledge(): Promise<RestoreReport> {
    return this.http.post(url('/api/v1/restore-report/acknowledge'));
  }
}

import { inject, Injectable } from '@angular/core';
import type { components } from '@api';
import { Http, Query } from './http';
import { QueryOf, url } from './url';

export type AuditEvent = components['schemas']['AuditEvent'];

/** Who did or tried what. */
@Injectable({ providedIn: 'root' })
export class Audit {
  private readonly http = inject(Http);

  list(query: Query, signal?: AbortSignal): Promise<{ events: AuditEvent[]; next?: number; unreachable?: string[]; missing?: { node: string; since: string; until: string }[] }> {
    return this.http.get(url('/api/v1/audit'), query as QueryOf<'/api/v1/audit', 'get'>, signal);
  }
}

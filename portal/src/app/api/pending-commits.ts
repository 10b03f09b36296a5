import { inject, Injectable } from '@angular/core';
import type { components } from '@api';
import { Http } from './http';
import { url } from './url';

export type PendingCommit = components['schemas']['ApiPendingCommit'];

/** Commits that are undone at their deadline unless somebody confirms them. */
@Injectable({ providedIn: 'root' })
export class PendingCommits {
  private readonly http = inject(Http);

  async list(signal?: AbortSignal): Promise<PendingCommit[]> {
    return (await this.http.get(url('/api/v1/pending-commits'), undefined, signal)).commits;
  }

  confirm({ id, targets }: PendingCommit): Promise<unknown> {
    return this.http.post(url('/api/v1/pending-commits/{id}/confirm', { id }), undefined, { target: targets[0] });
  }

  cancel({ id, targets }: PendingCommit): Promise<unknown> {
    return this.http.post(url('/api/v1/pending-commits/{id}/cancel', { id }), undefined, { target: targets[0] });
  }

  /** Sets the deadline anew, in seconds from now. */
  extend({ id, targets }: PendingCommit, seconds: number): Promise<unknown> {
    return this.http.post(url('/api/v1/pending-commits/{id}/extend', { id }), undefined, { target: targets[0], 'confirm-within': seconds });
  }
}
